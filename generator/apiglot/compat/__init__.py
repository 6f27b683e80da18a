"""Aliases for the names that earlier releases published: Python names, settings, check ids and template helpers.

When you rename something that a release has, add its old name here. tests/compat runs the programs, projects and
templates of every release. Built-in templates call two macros through `call_macro` and `with_responses`, which adapt
the arguments to overrides from earlier releases.
"""
