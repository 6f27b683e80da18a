"""The `diff` command: load two sides, compare them, and print or record the result. comparison.py is the entry point.

sides/ decides what the arguments stand for and loads each side. api/ compares the models, and pages/ compares what
readers see; these two do not import each other.

"Not checked" is never "passed". A rule that could not run becomes a `Notice` with that rule's level, and a gap that can
never close, such as a template, fails the run. A fault in the base is a notice that never fails the run, and the
revision's file takes the faulty one's place. Without a readable release, every field counts as released.
"""
