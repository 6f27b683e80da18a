"""Change a project's files safely. Commands describe their changes as a plan, and only this package applies one."""
