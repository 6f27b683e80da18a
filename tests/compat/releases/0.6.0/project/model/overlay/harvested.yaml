# The places that `apiglot harvest` found translated differently from others with the same text.
# To let a place share the translation of the others again, remove its path and run `apiglot update`.
format: 1
contexts:
- text: The frame.
  context: as in Hive.body
  paths: [Hive/body]
- text: The frame.
  context: as in Hive.picture
  paths: [Hive/picture]
