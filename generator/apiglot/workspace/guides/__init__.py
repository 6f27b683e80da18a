"""The guides of a project: their files and their messages."""
