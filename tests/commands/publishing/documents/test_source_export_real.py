"""Translated sources of real documents: only prose changes, and a team's own translations come back."""

import json
import shutil
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest
from apiglot import Project
from apiglot.changes.rules import TEXT_RULES
from apiglot.commands.comparing.request import DiffRequest
from apiglot.config import Output
from apiglot.model.storage.limits import Limits, LimitUsage
from apiglot.sources.reading.documents import InputFile, parse_values

PROSE = {"description", "summary", "title", "label", "x-displayName"}
PROSE_CONTAINERS = {"scopes", "x-enumDescriptions", "x-enum-descriptions", "x-tagGroups"}
DATA_KEYS = {"example", "default", "enum", "const", "value"}
SETTINGS = """\
locales: [en, zh, ja]
site: false
outputs: [{format: source, folder: "out/{locale}.json"}]
texts: {prose_keys: [x-mint.metadata.*, x-mint.href]}
"""


def parse(file: Path) -> list[Any]:
    document = InputFile(name=file.name, source="", data=file.read_bytes())
    return [value for value, _ in parse_values(document, Limits(), LimitUsage())]


def iter_differences(old: Any, new: Any, path: tuple[Any, ...] = ()) -> Iterator[tuple[tuple[Any, ...], Any, Any]]:
    if isinstance(old, dict) and isinstance(new, dict):
        assert [key for key in new if key in old] == list(old), path
        for key in new:
            yield from iter_differences(old.get(key), new[key], (*path, key))
    elif isinstance(old, list) and isinstance(new, list) and len(old) <= len(new):
        for index, item in enumerate(new):
            yield from iter_differences(old[index] if index < len(old) else None, item, (*path, index))
    elif old != new:
        yield path, old, new


def is_prose(path: tuple[Any, ...]) -> bool:
    """Judge by the keys alone, independently of the list of places that the export uses."""
    for parent, key in pairwise(path):
        if key in DATA_KEYS and parent not in ("properties", "responses", "examples", "schemas"):
            return False
    return path[-1] in PROSE or not PROSE_CONTAINERS.isdisjoint(path)


def assert_only_prose_changes(source: Path, folder: Path) -> None:
    project = Project.from_sources(
        source, settings={"locales": ["en", "xx", "fi"], "translations": {"built_in": False}}
    )
    project.generate(output=Output(format="source", folder=f"{folder}/{{locale}}"))

    documents = [file for file in (folder / "xx").rglob("[!.]*.*") if ".apiglot-checksums" not in file.parts]
    assert documents
    for marked in sorted(documents):
        name = marked.relative_to(folder / "xx")
        original = parse((source if source.is_dir() else source.parent) / name)
        assert parse(folder / "fi" / name) == original
        for path, old, _ in iter_differences(original, parse(marked)):
            is_new_tag = old is None and path[1] == "tags"
            assert is_new_tag or is_prose(path), path

    revision = folder / "xx" / ("" if source.is_dir() else source.name)
    request = DiffRequest(base=str(source), revision=str(revision), api_only=True)
    rules = {change.rule for change in Project.compare_without_project(request).report.changes}
    assert rules <= TEXT_RULES, rules - TEXT_RULES


@pytest.mark.parametrize(
    "name",
    [
        "rest/museum.yaml",
        "rest/petstore.yaml",
        "rest/starter",
        "rest-large/qdrant.json",
        "crds/kueue_clusterqueues.yaml",
    ],
)
@pytest.mark.ci_cases(name=["rest/museum.yaml", "rest/starter", "crds/kueue_clusterqueues.yaml"])
def test_only_prose_changes(data: Path, tmp_path: Path, name: str) -> None:
    assert_only_prose_changes(data / name, tmp_path)


def harvest_dify(folder: Path, tmp_path: Path, locales: tuple[str, ...]) -> Project:
    shutil.copyfile(folder / "en.json", tmp_path / "en.json")
    (tmp_path / "apiglot.yml").write_text(SETTINGS)
    project = Project.load(tmp_path)
    project.import_sources(tmp_path / "en.json")
    for locale in locales:
        project.harvest(folder / f"{locale}.json", locale=locale, source_pages=[folder / "en.json"], accept=True)
    return project


def read_texts(file: Path) -> dict[tuple[Any, ...], str]:
    """Return the descriptions and summaries of a document by their keys, with line breaks as their only white space."""
    texts = {}
    waiting: list[tuple[tuple[Any, ...], Any]] = [((), json.loads(file.read_bytes()))]
    for path, value in waiting:
        if isinstance(value, dict | list):
            waiting += [((*path, key), value[key]) for key in (value if isinstance(value, dict) else range(len(value)))]
        elif isinstance(value, str) and path[-1] in ("description", "summary") and is_prose(path):
            texts[path] = "\n".join("".join(line.split()) for line in value.split("\n") if line.strip())
    return texts


def list_lines(text: str) -> list[str]:
    return [line.removeprefix("-") for line in text.split("\n")]


@pytest.mark.repeats("test_all_prose_comes_back_and_nothing_else_changes")
def test_a_teams_translations_come_back(data: Path, tmp_path: Path) -> None:
    folder = data / "translated/dify/current"
    harvest_dify(folder, tmp_path, ("zh", "ja")).generate()

    english = read_texts(folder / "en.json")
    for locale in ("zh", "ja"):
        theirs, ours = read_texts(folder / f"{locale}.json"), read_texts(tmp_path / f"out/{locale}.json")
        translated = [path for path in english if theirs[path] != english[path]]
        assert sum(ours[path] == theirs[path] for path in translated) >= 0.99 * len(translated) > 1900


@pytest.mark.parametrize("locale", ["zh", "ja"])
@pytest.mark.repeats("test_changed_english_is_exported_as_it_is")
def test_changed_english_loses_its_old_translation(data: Path, tmp_path: Path, locale: str) -> None:
    previous, current = data / "translated/dify/previous", data / "translated/dify/current"
    project = harvest_dify(previous, tmp_path, (locale,))
    shutil.copyfile(current / "en.json", tmp_path / "en.json")
    project.import_and_update()

    old, new = read_texts(previous / "en.json"), read_texts(current / "en.json")
    translation, exported = read_texts(previous / f"{locale}.json"), read_texts(tmp_path / f"out/{locale}.json")
    # A line that the old document has elsewhere rightly gets the translation from there, which may be the same.
    known = {line for text in old.values() for line in list_lines(text)}
    changed = [path for path in new if path in old and not known.issuperset(list_lines(new[path]))]
    assert len(changed) > 200
    assert [path for path in changed if exported[path] == translation[path]] == []
