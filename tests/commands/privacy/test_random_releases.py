"""Record a release in which random parts come or go, while overlays keep some of those parts private.

Each part has a unique word in its name. To repeat a failure, run its case: the seed is part of its name.
"""

import json
import random
import re
from typing import NamedTuple

import pytest
import yaml

from tests.commands.comparing.commits import commit
from tests.commands.comparing.ovens import format_crd
from tests.commands.privacy.projects import read_files
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

REST_KINDS = ("field", "child", "value", "operation", "parameter", "choice", "shared", "response", "header", "server")
CRD_KINDS = ("field", "child", "value", "rule")
ROUTES = ("commit", "tags", "document", "documents", "later overlay")
LIMITED_KINDS = {
    "value": ("value",),
    "choice": ("choice",),
    "parameter": ("parameter",),
    "shared": ("parameter", "shared"),
    "response": ("response", "header"),
    "header": ("response", "header"),
    "server": ("server",),
}
"""The kinds of items in the lists that a patch replaces to omit an item of some kind."""
TEXT = {"type": "string"}


class Part(NamedTuple):
    kind: str
    word: str
    is_new: bool
    """Only the new release has it. Otherwise only the old one does."""
    is_private: bool


def list_words(parts, kind):
    return [part.word for part in parts if part.kind == kind]


def describe_fields(parts):
    """Return a schema's fields. Public children are in `open`, and private ones in `zqvaultz`."""
    fields = dict.fromkeys(list_words(parts, "field"), TEXT)
    for name, is_private in (("open", False), ("zqvaultz", True)):
        children = list_words([part for part in parts if part.is_private == is_private], "child")
        fields[name] = {"type": "object", "properties": dict.fromkeys(["kept", *children], TEXT)}
    return fields | {"mode": TEXT | {"enum": ["bake", *list_words(parts, "value")]}}


def format_oven(parts):
    fields = describe_fields(parts)
    rules = [{"rule": f"self != '{word}'"} for word in ["kept", *list_words(parts, "rule")]]
    fields["name"] = TEXT | {"x-kubernetes-validations": rules}
    return format_crd(*(f"{name}: {json.dumps(schema)}" for name, schema in fields.items()))


def format_shop(parts):
    def query(kind):
        return [{"name": word, "in": "query", "schema": TEXT} for word in list_words(parts, kind)]

    headers = {word: {"schema": TEXT} for word in list_words(parts, "header")}
    content = {"application/json": {"schema": {"$ref": "#/components/schemas/Oven"}}}
    responses = {"200": {"description": "OK", "content": content, "headers": headers}}
    responses |= {word: {"description": "Refused"} for word in list_words(parts, "response")}
    sort = {"name": "sort", "in": "query", "schema": TEXT | {"enum": ["age", *list_words(parts, "choice")]}}
    plain = {"responses": {"200": {"description": "OK"}}}
    paths = {f"/{word}": {"get": plain} for word in list_words(parts, "operation")}
    paths["/ovens"] = {"get": {"parameters": [sort, *query("parameter"), *query("shared")], "responses": responses}}
    paths["/trays"] = {"get": plain | {"parameters": query("shared")}}
    document = {"openapi": "3.0.3", "info": {"title": "Shop", "version": "1"}, "paths": paths}
    document["servers"] = [{"url": f"https://{word}.example.org"} for word in ["api", *list_words(parts, "server")]]
    document["components"] = {"schemas": {"Oven": {"type": "object", "properties": describe_fields(parts)}}}
    return json.dumps(document)


def is_named(item, words):
    name = item if isinstance(item, str) else [item.get(key) for key in ("name", "path", "code", "url", "rule")]
    return any(word in str(name) for word in words)


def omit_items(value, words):
    if isinstance(value, list):
        return [omit_items(item, words) for item in value if not is_named(item, words)]
    return {key: omit_items(member, words) for key, member in value.items()} if isinstance(value, dict) else value


def create_patch(entry, words, rng, section=""):
    """Return the patch that removes or marks the entries with some words, and omits such items from lists."""
    if section in ("fields", "operations") and is_named(entry, words):
        return rng.choice([None, {"internal": True}])
    changes = {}
    for key, value in entry.items():
        if key in ("definitions", "fields", "operations", "sources") or (key == "parameters" and not section):
            members = {name_entry(member): create_patch(member, words, rng, key) for member in value}
            changes[key] = {name: member for name, member in members.items() if member != {}}
        elif key in ("enum", "validations", "parameters", "responses", "servers") and omit_items(value, words) != value:
            changes[key] = omit_items(value, words)
    return {key: value for key, value in changes.items() if value != {}}


def write_overlays(project, words, rng):
    for path in sorted((project / "model").rglob("*.yaml")):
        name = path.relative_to(project / "model").as_posix()
        data = yaml.safe_load(path.read_text(encoding="utf-8"))
        if not name.startswith(("overlay/", "changes.")) and (changes := create_patch(data, words, rng)):
            write(project / "model/overlay", {name: json.dumps({"patch": changes})})


def name_entry(entry):
    return entry.get("key") or entry.get("name") or f"{entry['method']} {entry['path']}"


def draw_parts(kinds, rng):
    parts = []
    for number in range(14):
        kind = rng.choice(kinds)
        word = str(460 + number) if kind == "response" else f"zq{number}z"
        parts.append(Part(kind, word, is_new=rng.random() < 0.5, is_private=rng.random() < 0.5))
    return parts


def withhold_dropped_items(parts):
    """Make the old items of each limited list private, since a document does not say whether they were."""
    limited = {kind for part in parts if part.is_private for kind in LIMITED_KINDS.get(part.kind, ())}
    return [part._replace(is_private=True) if part.kind in limited and not part.is_new else part for part in parts]


def release(project, format_source, parts, route, rng):
    """Make the releases 1.0 and 1.1, each with overlays for its own parts, and record the second."""
    private = {"zqvaultz", *(part.word for part in parts if part.is_private)}
    for version, is_new in (("1.0", False), ("1.1", True)):
        text = format_source([part for part in parts if part.is_new == is_new])
        write(project, {"api.yaml": text, f"api-{version}.yaml": text})
        if is_new:
            for overlay in (project / "model/overlay").rglob("*.yaml"):
                overlay.unlink()
            run_apiglot("import", cwd=project)
        else:
            git(project, "init", "-q", "-b", "main")
            run_apiglot("init", ".", "api.yaml", "--locales", "en", cwd=project)
        if route != "later overlay":
            write_overlays(project, private, rng)
        commit(project)
        git(project, "tag", f"v{version}")
    commands = {
        "tags": ("history",),
        "document": ("diff", "api-1.0.yaml", "--record", "1.1", "--api-only"),
        "documents": ("history", "api-1.0.yaml", "api-1.1.yaml"),
    }
    run_apiglot(*commands.get(route, ("diff", "v1.0", "--record", "1.1", "--api-only")), cwd=project)
    if route == "later overlay":
        write_overlays(project, private, rng)
    run_apiglot("sync", cwd=project)


@pytest.mark.parametrize("seed", range(8))
@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize("source", ["rest", "crd"])
@pytest.mark.ci_cases(seed=[0])
def test_a_release_publishes_exactly_the_public_changes(tmp_path, source, route, seed):
    rng = random.Random(f"{source} {route} {seed}")
    parts = draw_parts(REST_KINDS if source == "rest" else CRD_KINDS, rng)
    if route not in ("commit", "tags"):
        # Only the old commit records that a part was private, once both the source and the overlay have dropped it.
        parts = [part for part in parts if part.is_new or not part.is_private or part.kind == "child"]
        # A document's new private rule and a dropped public one are one change, which is withheld whole.
        parts = [part for part in parts if part.is_new or part.kind != "rule"]
    if route in ("document", "documents"):
        parts = withhold_dropped_items(parts)

    release(tmp_path, format_shop if source == "rest" else format_oven, parts, route, rng)

    private = {"zqvaultz", *(part.word for part in parts if part.is_private)}
    public = {part.word for part in parts} - private
    texts = {"page": read_files([tmp_path / "docs/en/reference/changes.md"])}
    if route != "later overlay":
        texts["record"] = read_files([tmp_path / "model/changes.yaml"])
    if seed == 0:
        run_apiglot("build", cwd=tmp_path)
        site = read_files((tmp_path / "site").rglob("*"))  # It has the search index.
        assert not private.intersection(re.findall(r"zq[0-9a-z]+z", site))
    for name, text in texts.items():
        assert set(re.findall(r"zq[0-9a-z]+?z|\b4[67]\d\b", text)) == public, f"{name}: {parts}"
