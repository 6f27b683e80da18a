"""The check that stops a build or an export before it publishes something wrong. `gate.py` is the entry point.

A private part could be published for two causes: a `hide` pattern or an internal tag selects nothing (selectors.py),
or the model lacks a mark (new_marks.py). A model that is merely older than its sources is no cause, and still builds.
A translation of the reference that would harm readers stops the command too. A preview skips only that second check.

The private parts are removed elsewhere:

- `ModelState.complete` in workspace/model_state.py removes those marked `x-internal`, which gives `project.whole`.
  `abridge_model` in workspace/abridging.py then removes those that `hide` names, which gives `project.visible`.
- JSON Schemas and manifests need the types that pages only link to, so they start from `project.whole` and apply
  `hide` themselves.
- Downloads and the `source` export copy the source's text. sources/prose/withholding.py removes the parts by position.
- Recorded releases are filtered once, by workspace/release_filter/. tests/commands/privacy/test_every_rule.py checks
  that on the example of every diff rule.

Add a new output to tests/support/outputs.py. tests/commands/privacy/test_random_parts.py then searches it for the
texts of randomly chosen private parts.
"""
