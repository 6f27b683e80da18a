# yaml-language-server: $schema=.schema/changes.json
releases:
- name: '1.1'
  base: rm_p1.0
  changes:
  - rule: field-removed
    level: error
    type: Boat
    field: flag
    label: Boat.flag
    page: Boat
    base: string
  - rule: field-removed
    level: error
    type: Boat.payment.option1
    field: pin
    label: Boat.payment.option1.pin
    page: Boat
    base: string
