"""Small REST projects, and the documents that their readers download."""

import json
from functools import partial

import polib
import yaml
from apiglot.commands.publishing.documents.downloads import DownloadWriter
from apiglot.model.views.syntax import list_rest_sources
from apiglot.project import Project
from openapi_spec_validator.shortcuts import get_validator_cls

from tests.rest.pages import OK, describe_api, json_body, ref
from tests.support.small_sources import write

STRING = {"type": "string"}
PLOT = {"type": "object", "description": "A plot of land.", "properties": {"name": STRING}}
PLAIN = describe_api(
    {"/plots": {"post": {"summary": "Plant a plot", "requestBody": json_body(ref("Plot")), "responses": OK}}},
    {"Plot": PLOT},
)


def write_sources(folder, files):
    write(
        folder,
        {
            name: each if isinstance(each, str) else yaml.safe_dump(each, sort_keys=False)
            for name, each in files.items()
        },
    )


def read_files(project, source):
    return [each for each in project.read_source_files() if each.source == source]


def render(project, locale="en"):
    return DownloadWriter(project, sorted(list_rest_sources(project.api)), partial(read_files, project)).render(locale)


def read_copy(project, locale="en"):
    downloads = render(project, locale)
    assert downloads.notices == ()
    (file,) = downloads.files
    copy = json.loads(file.content)
    assert get_validator_cls(copy)(copy).is_valid()
    return copy


def open_sources(folder, document, others=None, **settings):
    write_sources(folder, {"api.yaml": document, **(others or {})})
    return Project.from_sources(folder / "api.yaml", settings=settings)


def create_project(folder, document=PLAIN, others=None):
    write_sources(folder, {"api.yaml": document, **(others or {})})
    return Project.create(folder, folder / "api.yaml", locales=["en", "uk"])


def translate(folder, texts):
    for path in folder.glob("locales/uk/LC_MESSAGES/*.po"):
        catalog = polib.pofile(str(path))
        for entry in (each for each in catalog if each.msgid in texts):
            entry.msgstr, entry.flags = texts[entry.msgid], []
        catalog.save()
    return Project.load(folder)
