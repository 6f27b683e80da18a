"""The public API: a project on disk or in memory (opening.py), with a method for each command (commands.py)."""

from apiglot.project.opening import MemoryProject, Project

__all__ = ["MemoryProject", "Project"]
