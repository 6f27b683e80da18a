# yaml-language-server: $schema=model/.schema/apiglot.json
# Project settings. Run `apiglot --help` to list the commands.
title: Library
sources:  # after one changes, run `apiglot sync`
  api: api.yaml
locales: [en, uk, eo]
layout: compact  # embedded Kubernetes types are links; `full` describes every field
# repo_url: https://github.com/example/lamps  # lets readers suggest corrections to translations
schemas: true  # publish JSON Schemas for editors, in each language
page_fallback: true  # a language gets the pages and images that it lacks from the source language
commit_pages: false  # every build generates the pages, and git ignores them
