"""A copy of the files that a release reads."""

import shutil

import pytest

from tools.release.__main__ import ROOT, list_pinned_files

OTHERS = ("pyproject.toml", "LICENSE", "tools/release/package_page.py")
README = "# Apiglot\n\n<!-- release: readme -->\nInstall it from a clone.\n<!-- /release -->\n"


@pytest.fixture
def tree(tmp_path, request):
    """Only a test that is marked `maintainer` gets the real README and home pages, which an owner may rewrite."""
    for name in (*list_pinned_files(ROOT), *OTHERS):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, tmp_path / name)
    (tmp_path / "CHANGELOG.md").write_text("# Changelog\n\n## 90.10.0\n\n## 90.9.0\n\n## 0.0.1\n")
    if not request.node.get_closest_marker("maintainer"):
        (tmp_path / "README.md").write_text(README)
        for home in tmp_path.glob("docs/*/index.md"):
            home.unlink()
    return tmp_path
