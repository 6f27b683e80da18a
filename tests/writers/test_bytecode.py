"""Compiled templates outlive a run, but never their source or the code that compiled them."""

import os
import subprocess
import sys

import pytest

from tests.site.projects import new_project, write_files

pytestmark = pytest.mark.slow

RENDER = """
import sys
from pathlib import Path
from apiglot.i18n.translations import Translations
from apiglot.writers.sandbox import Sandbox
from apiglot.writers.templates import create_environment
jinja = create_environment((Path("templates").absolute(),), Translations("en"), *[Sandbox] * len(sys.argv[1:]))
print(jinja.get_template("page.j2").render(), end="")
"""
BUILD = """
from pathlib import Path
from apiglot.site.assembly.build import build_site
from apiglot.site.records import Site
build_site(Site(project=Path.cwd(), locales=("en",), site_dir=Path("site")))
"""


@pytest.fixture
def run(tmp_path):
    (tmp_path / "temporary").mkdir()
    write_files(tmp_path, {"templates/page.j2": "{{ 1 + 1 }}"})
    environment = os.environ | {"TMPDIR": str(tmp_path / "temporary")}
    return lambda *arguments: subprocess.check_output(
        [sys.executable, "-c", *arguments], cwd=tmp_path, env=environment, text=True
    )


def list_cache(folder):
    return {path: path.stat().st_mtime_ns for path in folder.glob("temporary/*/*")}


def test_template_is_compiled_again_only_if_it_or_its_cache_file_changed(tmp_path, run):
    assert "2" == run(RENDER)
    stored = list_cache(tmp_path)
    (file,) = stored

    assert "2" == run(RENDER)
    assert stored == list_cache(tmp_path)
    file.write_bytes(file.read_bytes()[:30])
    assert "2" == run(RENDER)
    write_files(tmp_path, {"templates/page.j2": "{{ 1 + 2 }}"})
    assert "3" == run(RENDER)


def test_sandbox_neither_stores_templates_nor_loads_unchecked_ones(tmp_path, run):
    write_files(tmp_path, {"templates/page.j2": "{{ range.__class__ is defined }}"})

    assert "False" == run(RENDER, "sandbox")
    assert {} == list_cache(tmp_path)
    assert "True" == run(RENDER)
    assert "False" == run(RENDER, "sandbox")


def test_unusable_cache_folder_is_ignored(tmp_path, run):
    run(RENDER)
    (folder,) = (tmp_path / "temporary").iterdir()
    folder.symlink_to(folder.rename(tmp_path / "elsewhere"))
    write_files(tmp_path, {"templates/page.j2": "new"})
    before = list_cache(tmp_path)

    assert "new" == run(RENDER)
    assert before == list_cache(tmp_path)


def test_edited_filter_of_a_hook_takes_effect(tmp_path, run):
    """Jinja applies a filter to a constant while it compiles the template."""
    new_project(tmp_path, {}, ("en",))
    settings = (tmp_path / "mkdocs.yml").read_text("utf-8").replace("# custom_dir:", "custom_dir:")
    write_files(tmp_path, {"mkdocs.yml": f"{settings}hooks: [hook.py]\n", "theme/main.html": "{{ 'x' | own }}"})

    for word in ("first", "the second"):
        write_files(tmp_path, {"hook.py": f"def on_env(env, **_):\n    env.filters['own'] = lambda _: {word!r}\n"})
        run(BUILD)

        assert word == (tmp_path / "site/en/index.html").read_text("utf-8")
