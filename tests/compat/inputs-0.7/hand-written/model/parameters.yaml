parameters:
- {key: room, name: room, in: query, type: string, description: Selects one room.}
- {key: dryRun, name: dryRun, in: query, type: string, description: Strikes no match.}
