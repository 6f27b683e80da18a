# yaml-language-server: $schema=model/.schema/apiglot.json
# Project settings. Run `apiglot --help` to list the commands.
title: Teas
sources:  # after one changes, run `apiglot import --update`
  tea: tea.yaml
locales: [ja, en]
layout: compact  # embedded Kubernetes types are links; `full` describes every field
schemas: true  # publish JSON Schemas for editors, in each language
commit_pages: false  # every build generates the pages, and git ignores them
outputs: [{format: source, folder: "tea.{locale}.yaml"}]
