"""Run the command of `--render`, which generates the sources of one side. command.py is the entry point.

isolation.py and python_startup.py keep that command from reading the checkout while it runs for a commit.
"""
