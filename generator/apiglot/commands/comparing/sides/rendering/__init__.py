"""Run the command of `--render`, which generates the sources of one side. command.py is the entry point."""
