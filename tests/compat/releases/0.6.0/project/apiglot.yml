# yaml-language-server: $schema=model/.schema/apiglot.json
# Project settings. Run `apiglot --help` to list the commands.
title: Hives
sources:  # after one changes, run `apiglot import --update`
  api: api.yaml
  mirror: mirror.yaml
locales: [en, uk, eo]
layout: compact  # embedded Kubernetes types are links; `full` describes every field
schemas: true  # publish JSON Schemas for editors, in each language
commit_pages: false  # every build generates the pages, and git ignores them
outputs: [{format: source, folder: "translated/{locale}", locales: [uk]}]
hide: [POST /hives debug]
show_internal: false
download: true
sphinx: false
texts: {images: false}
diff: {deprecated: warning, unstable_tags: [secret-tag]}
