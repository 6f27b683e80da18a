"""The `import` command: read sources, merge them into the model and protect manual edits."""
