group: heat.example.com
version: v1
kind: Stove
plural: stoves
scope: Namespaced
status_subresource: true
operations:
  extends: small
  values: {verb: Lights}
  change:
    read: {description: Looks into the stove.}
  add:
    light:
      id: lightStove
      action: post
      path: <<base>>/<<collection>>/{name}/light
      description: <<verb>> <<a_kind>>.
      parameters: [dryRun]
      responses:
      - {code: 200, description: OK, type: Stove}
definitions:
- name: Stove
  description: A stove heats a room.
  fields:
  - {name: spec, type: StoveSpec, required: true}
- name: StoveSpec
  fields:
  - {name: fuel, type: Fuel}
  - {name: capacity, type: Quantity, description: The size.}
  - {name: damper, type: string, description: The damper is open.}
