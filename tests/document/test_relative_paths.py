"""Relative paths between pages do not depend on the working directory."""

import posixpath
from itertools import product

from apiglot.document.relative_paths import relate_path

PATHS = (".", "a", "a/", "ab/", "a/b/", "a/b/c.md", "a/./b", "a//c/", "a/b/../d/", "b/a/")


def test_the_path_is_that_of_the_standard_library():
    for root, target, folder in product(("", "/"), (*PATHS, "../a/", "../../b"), PATHS):
        assert posixpath.relpath(f"{root or '/x/y/z/'}{target}", f"{root or '/x/y/z/'}{folder}") == relate_path(
            root + target, root + folder
        )


def test_a_path_may_leave_the_locale_in_any_working_directory(monkeypatch):
    monkeypatch.chdir("/")

    assert "../../../uk/guide" == relate_path("../uk/guide/", "reference/print/")
