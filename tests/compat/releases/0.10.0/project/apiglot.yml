# yaml-language-server: $schema=model/.schema/apiglot.json
# Project settings. Run `apiglot --help` to list the commands.
title: Pottery
locales: [en, uk]
layout: compact  # embedded Kubernetes types are links; `full` describes every field
# repo_url: https://github.com/example/lamps  # lets readers suggest corrections to translations
schemas: true  # publish JSON Schemas for editors, in each language
sources: {api: api.yaml}
commit_pages: false
