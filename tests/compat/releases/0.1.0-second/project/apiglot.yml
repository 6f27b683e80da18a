# yaml-language-server: $schema=model/.schema/apiglot.json
# What Apiglot makes of this project; `apiglot --help` names the commands.
title: Lamps
locales: [en, de]
schemas: true  # for editors, beside the pages of each language
hide: ["*.spec.secret"]
groups: [{name: light.example.com, title: Light, order: 1}]
repo_url: https://example.com/r
split: [{path: com.example.light.v1.Lamp.spec/watts, context: lamp}]
