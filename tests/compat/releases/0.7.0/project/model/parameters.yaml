# yaml-language-server: $schema=.schema/parameters.json
parameters:
- key: dryRun
  name: dryRun
  in: query
  type: string
  description: Strikes no match.
- key: room
  name: room
  in: query
  type: string
  description: Selects one room.
