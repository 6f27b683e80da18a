"""The two sides of a comparison. arguments.py decides what the arguments stand for, and is the entry point.

trees.py         the files of one side: the working tree, or the needed parts of a commit (git.py) in a folder
loading.py       loads a side from a document, a model or a project; source_sides.py imports it from sources
embedded.py      a reference in someone else's site, with hosts.py and site_config.py
absent_files.py  explains a file that only one side has; moves.py follows a moved one
lfs.py           tells whether a file in Git LFS has changed
baseline.py      chooses the base commit; base_sources.py and base_faults.py load it despite missing or faulty files
rendering/       the command of `--render`
releases/        the release tags
"""
