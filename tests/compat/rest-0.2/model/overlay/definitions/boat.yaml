texts:
  Boat.fuel.option2: A sailing boat.
  Boat.licence.Openseaanydistance: Needs a radio.
  Boat.payment.option1.number: The long number on the card.
patch:
  definitions:
    Boat.id.option1: {maximum: 9999}
