"""The `diff` and `history` commands: load two sides, compare them, and print or record the result.

comparison.py is the entry point of `diff`, request.py has its options, and output.py renders its report. sides/
resolves the arguments and loads each side. api/ compares the models and collects the history, and pages/ compares the
rendered pages; these two do not import each other. Both count the work for translators with impacts.py.

"Not checked" is never "passed". A rule that could not run becomes a `DiffNotice` at its level. A source that can
never be compared, such as an unrendered Helm template, fails the run. A faulty file in the base is a notice that never
fails the run, and the revision's file takes its place. Without a readable release, every field counts as released.
"""
