# yaml-language-server: $schema=model/.schema/apiglot.json
# Project settings. Run `apiglot --help` to list the commands.
title: Harbour
locales: [en, uk]
layout: compact  # embedded Kubernetes types are links; `full` describes every field
schemas: true  # publish JSON Schemas for editors, in each language
sources: {api: api.yaml, buoy: buoy.yaml}
commit_pages: false
outputs: [{format: source, folder: "translated/{locale}", locales: [uk]}]
