"""A copy of the files that a release reads."""

import shutil

import pytest

from tools.release.__main__ import ROOT, list_pinned_files

OTHERS = ("pyproject.toml", "LICENSE", "tools/release/package_page.py")


@pytest.fixture
def tree(tmp_path):
    for name in (*list_pinned_files(ROOT), *OTHERS):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, tmp_path / name)
    (tmp_path / "CHANGELOG.md").write_text("# Changelog\n\n## 90.10.0\n\n## 90.9.0\n\n## 0.0.1\n")
    return tmp_path
