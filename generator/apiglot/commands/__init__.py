"""The logic of the commands: functions that take a project and return plans, findings and reports.

    starting/     `init` and `templates`
    merging/      the first step of `sync` and `import`, which finishes a git merge
    importing/    `import` and `adopt`
    intake.py     `sync` and `import --update`
    translating/  `update`, `harvest`, `translate` and `stats`
    checking/     `check`
    comparing/    `diff` and `history`
    publishing/   `generate`, `build`, `serve`, `explain` and `schemas`

The logic of `stubs` is in guest/stubs.py, because that command works on a host site.

A command plans before it writes. Bad input raises an `ApiglotError` with a location and a fix; a traceback is a bug.

A new command needs its logic here, a method in project/commands.py, a module in cli/, and an entry in
tests/commands/test_every_writer.py.
"""
