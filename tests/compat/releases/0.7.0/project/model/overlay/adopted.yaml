# Written by `apiglot adopt`, and yours to edit.
#   types: the Go type of each field, and the descriptions of its values.
#   pages: the new place of each old anchor. It is a path, `index`, or null for none.
format: 1
pages:
  old/stove.md:
    stove: heat.example.com/v1/Stove
  old/winter.md: {}
