"""Commit the state of a repository under test."""

from tests.support.git_commands import git


def commit(top):
    git(top, "add", "-A")
    git(top, "commit", "-q", "--allow-empty", "-m", "Change")
