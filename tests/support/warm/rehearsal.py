"""Build a host site and a project, so that the forks of server.py inherit the modules and caches that builds need.

These are the caches that the tests in pytest's own process share too, such as the built-in catalogs.
"""

import os
import shutil
import tempfile
import threading
from contextlib import chdir
from pathlib import Path

import apiglot.site.locale.live  # noqa: F401 - the workers of `serve`
import mkdocs.__main__  # noqa: F401
from apiglot.cli import main
from mkdocs.commands.build import build
from mkdocs.config import load_config

CRD = Path(__file__).parents[2] / "specs/lamp.yaml"
HOST = "site_name: Host\ntheme: material\nplugins: [search, {apiglot: {sources: [lamp.yaml]}}]\n"
FINISHED = threading.Event()


def build_sites():
    shutil.copy(CRD, "lamp.yaml")
    Path("docs").mkdir()
    Path("docs/index.md").write_text("# Home\n", encoding="utf-8")
    Path("host.yml").write_text(HOST, encoding="utf-8")
    os.environ["NO_MKDOCS_2_WARNING"] = "1"
    build(load_config("host.yml"))
    for command in ("init project lamp.yaml --locales en,uk", "--project project build", "--project project check"):
        main(["--quiet", *command.split()], standalone_mode=False)


def rehearse():
    with tempfile.TemporaryDirectory() as folder, chdir(folder):
        build_sites()
    FINISHED.set()
