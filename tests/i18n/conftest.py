"""Fixtures for the tests of catalogs."""

import shutil

import pytest

from tests.i18n.chat_server import serve_chat
from tests.i18n.ferry import make_ferry
from tests.i18n.projects import make_project


@pytest.fixture(scope="session")
def pristine_lamps(tmp_path_factory):
    return make_project(tmp_path_factory.mktemp("lamps"), "en,uk,pt-BR")


@pytest.fixture
def lamps(pristine_lamps, tmp_path):
    """A project with one CRD, in a language with built-in descriptions and in one with built-in labels only."""
    return shutil.copytree(pristine_lamps, tmp_path / "lamps")


@pytest.fixture
def server(monkeypatch):
    """An OpenAI-compatible server on 127.0.0.1."""
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    for name in ("APIGLOT_API_KEY", "APIGLOT_BASE_URL"):
        monkeypatch.delenv(name, raising=False)
    with serve_chat() as server:
        yield server


@pytest.fixture(scope="session")
def pristine_ferry(tmp_path_factory):
    return make_ferry(tmp_path_factory.mktemp("ferry"))


@pytest.fixture
def ferry(pristine_ferry, tmp_path):
    """A project with a REST API, in German."""
    return shutil.copytree(pristine_ferry, tmp_path / "ferry")
