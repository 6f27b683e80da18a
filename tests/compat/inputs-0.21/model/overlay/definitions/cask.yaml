patch:
  definitions:
    Cask:
      fields:
        wood: {enum: [oak, chestnut, cherry]}
