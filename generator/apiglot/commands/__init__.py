"""The logic of the commands: functions that take a project and return plans, findings and reports.

    starting/     `init` and `templates`
    importing/    `import` and `adopt`
    translating/  `update`, `harvest`, `translate` and `stats`
    checking/     `check`
    comparing/    `diff` and `history`
    publishing/   `generate`, `build`, `serve`, `explain` and `schemas`

A command plans before it writes. Bad input raises an `ApiglotError` with a location and a fix; a traceback is a bug.

A new command needs its logic here, a method in project/on_disk.py, a module in cli/, and an entry in
tests/commands/test_every_writer.py.
"""
