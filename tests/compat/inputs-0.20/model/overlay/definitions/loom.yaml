patch:
  definitions:
    Loom:
      fields:
        name: {max_length: 254}
        yarn: {enum: [wool, linen]}
