"""Change a project's files safely. Commands describe their changes as a plan, and only this package applies one.

    plan.py          the `Plan`: files to write and remove, and the content that each had when it was read
    writing.py       applies a plan, unless a file changed meanwhile or is not Apiglot's
    ownership/       the proofs that Apiglot wrote a file
    journal.py       undoes the changes after an error or a kill; signals.py lets a stopped command clean up
    locking.py       the project's write lock
    state_folder.py  the only way into `.apiglot/`, which refuses symbolic links
    conflicts.py     reads git's merge conflicts
    stamps.py        detects changed files without reading them

Write inside `Project.writing()` or `locking.write_project`, so that a command's writes are all or nothing. A file that
people edit also needs `Plan.taken_in`, which says that its content was parsed and is kept. A built site is swapped in,
not planned; site/assembly/site_files.py applies the rule of ownership to it.

tests/commands/test_every_writer.py fails for a command that it does not list, and for a module that writes by itself.
"""
