# yaml-language-server: $schema=model/.schema/apiglot.json
# Project settings. Run `apiglot --help` to list the commands.
title: Lamps
locales: [en, de, uk]
layout: full  # embedded Kubernetes types are links; `full` describes every field
schemas: true  # publish JSON Schemas for editors, in each language
hide: ["*.spec.secret"]
groups: [{name: light.example.com, title: Light, order: 1}]
repo_url: https://example.com/r
split: [{path: com.example.light.v1.Lamp.spec/watts, context: lamp}]
examples: [lamp.yaml]
translations: {publish_drafts: true, shared: [shared]}
outputs:
- {format: markdown, folder: "exports/markdown/{locale}"}
- {format: hugo, folder: "exports/hugo/{locale}"}
