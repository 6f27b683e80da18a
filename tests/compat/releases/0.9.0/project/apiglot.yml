# yaml-language-server: $schema=model/.schema/apiglot.json
# Project settings. Run `apiglot --help` to list the commands.
title: Garden
locales: [en, uk]
layout: compact  # embedded Kubernetes types are links; `full` describes every field
schemas: true  # publish JSON Schemas for editors, in each language
sources: {api: api.yaml, pond: pond.yaml}
commit_pages: false
