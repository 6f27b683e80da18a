"""The public API: a project on disk (on_disk.py) or in memory (in_memory.py), with a method for each command."""

from apiglot.project.in_memory import MemoryProject
from apiglot.project.on_disk import Project

__all__ = ["MemoryProject", "Project"]
