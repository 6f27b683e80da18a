"""Give this repository's site a repository of its own: `make content DIR=../reference`.

__main__.py   checks the request, and prints the result and the next steps
repository.py fills the new repository from a checkout of the last commit
selection.py  tells the site's files from the program's
edits.py      adapts the settings and the home pages
"""
