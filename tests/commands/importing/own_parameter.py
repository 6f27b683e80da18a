"""A hand-written kind, and a parameter that its owner adds to a built-in group."""

GROUPS = "model/operations.yaml"
PARAMETERS = "model/parameters.yaml"
ROOM = "- {key: room, name: room, in: query, type: string, description: Selects one room.}\n"
LAMP = """\
group: light.example.com
version: v1
kind: Lamp
plural: lamps
scope: Namespaced
status_subresource: true
operations: standard
definitions: [{name: Lamp, description: A lamp., fields: [{name: status, type: string, description: Its state.}]}]
"""
