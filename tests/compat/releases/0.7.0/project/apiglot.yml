# yaml-language-server: $schema=model/.schema/apiglot.json
# Project settings. Run `apiglot --help` to list the commands.
title: Stoves
sources:  # after one changes, run `apiglot sync`
  api: api.yaml
locales: [en, uk]
layout: compact  # embedded Kubernetes types are links; `full` describes every field
schemas: true  # publish JSON Schemas for editors, in each language
commit_pages: false  # every build generates the pages, and git ignores them
outputs: [{format: source, folder: "translated/{locale}", locales: [uk]}]
translations: {publish_drafts: true}
show_internal: used-types
servers: {api: ["https://stoves.example.com/v1"]}
console: scalar.js
