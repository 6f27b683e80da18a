# yaml-language-server: $schema=model/.schema/apiglot.json
# Project settings. Run `apiglot --help` to list the commands.
title: Kilns
locales: [en, uk]
layout: compact  # embedded Kubernetes types are links; `full` describes every field
site: false  # the reference goes into another site, through an export or the MkDocs plugin
# outputs:
#   - {format: markdown, folder: "docs/api/{locale}"}
outputs: [{format: markdown, folder: "exports/{locale}"}]
