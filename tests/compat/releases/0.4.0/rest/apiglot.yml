# yaml-language-server: $schema=model/.schema/apiglot.json
# Project settings. Run `apiglot --help` to list the commands.
title: Parcels
locales: [en, de]
schemas: true  # publish JSON Schemas for editors, in each language
