patch:
  definitions:
    Kiln:
      fields:
        name: {max_length: 254}
badges:
  Kiln.hours: {default: 47}
