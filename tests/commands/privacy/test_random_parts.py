"""Make random parts of a document private, and search every output for leaks, lost texts and dangling references.

expectations.py decides what each output may have. To repeat a failure, run its case: the seed is part of its name.
"""

import json
import random
import shutil
from collections import defaultdict
from typing import NamedTuple

import pytest
import yaml
from apiglot.project import Project

from tests.commands.privacy import expectations
from tests.commands.privacy.projects import SPECS, configure, create_project, read_files
from tests.rest.downloads import render
from tests.support.command_line import run_apiglot
from tests.support.data_folder import require_data
from tests.support.outputs import OUTPUTS
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

WAYS = ("mark", "hide", "overlay mark", "overlay removal")
SOURCE = next(output for output in OUTPUTS if output.name == "source-folder")
FEW_OUTPUTS = [output for output in OUTPUTS if output.name in ("pages", "source-folder")]
"""The other outputs are made from the same model as these, so only the first seed produces them."""
REAL = (
    "rest/museum.yaml", "rest/petstore.yaml", "rest-wide/netlify.yaml", "crds/cert-manager_certificates.yaml",
    "crds/crossplane_compositions.yaml",
)  # fmt: skip


class Entry(NamedTuple):
    """A part in a model file. `owner` is the type of a field, or the operation of any other part of one."""

    file: str
    kind: str
    data: dict
    owner: dict


class Sample:
    """A document with a unique word in each text, and what a project publishes if nothing is private."""

    def __init__(self, path, folder):
        first = next(yaml.safe_load_all(path.read_text(encoding="utf-8")))
        self.document = json.loads(json.dumps(first, default=str))  # No two parts may share a YAML anchor.
        self.parts = expectations.label_parts(self.document)
        self.is_crd = "spec" in self.document
        self.project = self.create_project(folder / "project")
        self.entries = index_entries(self.project / "model")
        self.usual = publish(shutil.copytree(self.project, folder / "usual"), OUTPUTS)

    def create_project(self, folder, marked=()):
        for part in marked:
            part.value["x-internal"] = True
        text = yaml.safe_dump(self.document, sort_keys=False)
        for part in marked:
            del part.value["x-internal"]
        return create_project(folder, text, "en,uk", outputs=[SOURCE.setting])


@pytest.fixture(scope="module")
def open_sample(tmp_path_factory):
    samples = {}

    def open_(path):
        if path not in samples:
            samples[path] = Sample(path, tmp_path_factory.mktemp("sample"))
        return samples[path]

    return open_


def index_entries(model):
    """Return the entries of a model by the word in their description. A shared or inherited part has several."""
    files = {path.relative_to(model).as_posix(): path for path in sorted(model.rglob("*.yaml"))}
    files = {name: yaml.safe_load(path.read_text(encoding="utf-8")) for name, path in files.items()}
    parameters = {parameter["key"]: parameter for parameter in files.get("parameters.yaml", {}).get("parameters", ())}
    entries = []
    for file, data in files.items():
        for definition in data.get("definitions", ()):
            entries.append(Entry(file, "type", definition, definition))
            entries += (Entry(file, "field", field, definition) for field in definition.get("fields", ()))
        for operation in data.get("operations", ()) if file == "discovery.yaml" else ():
            entries.append(Entry(file, "operation", operation, operation))
            entries += (Entry(file, "parameter", parameters[key], operation) for key in operation.get("parameters", ()))
            for response in operation.get("responses", ()):
                entries.append(Entry(file, "response", response, operation))
                entries += (Entry(file, "header", header, operation) for header in response.get("headers", ()))
            if "body" in operation:
                entries.append(Entry(file, "body", operation["body"], operation))
        for source in data.get("sources", ()):
            for key in ("servers", "security_schemes", "tags"):
                entries += (Entry(file, key, member, source) for member in source.get(key, ()))
    by_word = defaultdict(list)
    for entry in entries:
        # A later word belongs to another part, such as the schema of a parameter.
        if word := expectations.WORD.search(entry.data.get("description", "")):
            by_word[word[0]].append(entry)
    return by_word


def list_candidates(sample, way):
    """Return the parts that can be made private in a way. A CRD keeps its kind, so that something is published."""
    parts = [part for part in sample.parts if part.kind not in (*expectations.FRAME, "scope")]
    parts = [part for part in parts if part.key != "openAPIV3Schema" and part.value.get("type") != "null"]
    if way == "mark":
        return parts
    kinds = {"operation", "parameter", "field"}
    if way != "overlay removal":
        kinds.add("type")
    if way != "hide":
        kinds |= {"response", "header", "body"}
    if way == "overlay mark":
        kinds |= {"servers", "security_schemes", "tags"}
    # The text of a member of `allOf` becomes that of the whole type, which the model has in its place.
    parts = [part for part in parts if part.word in sample.entries and part.key not in ("allOf", "anyOf", "schema")]
    return [part for part in parts if {entry.kind for entry in sample.entries[part.word]} <= kinds]


def choose_parts(candidates, rng):
    """Draw a kind before each part, or nearly all would be fields."""
    by_kind = defaultdict(list)
    for part in candidates:
        by_kind[part.kind, part.key].append(part)
    return {rng.choice(rng.choice(list(by_kind.values()))) for _ in range(4)}


def name_owner(entry):
    return entry.owner.get("name") or f"{entry.owner['method']} {entry.owner['path']}"


def hide(project, entries):
    separators = {"field": ".", "parameter": " "}
    patterns = []
    for entry in entries:
        member = separators[entry.kind] + entry.data["name"] if entry.kind in separators else ""
        patterns.append(name_owner(entry) + member)
    configure(project, hide=patterns)


def write_overlays(project, entries, *, removes):
    """Mark or remove some entries. A patch replaces a list of parameters, responses or servers whole."""
    chosen = [entry.data for entry in entries]

    def edit(value):
        if any(value is data for data in chosen):
            return None if removes else value | {"internal": True}
        if isinstance(value, list):
            return [edited for edited in map(edit, value) if edited is not None]
        return {key: edit(member) for key, member in value.items()} if isinstance(value, dict) else value

    change = None if removes else {"internal": True}
    patches = defaultdict(dict)
    for entry in sorted(entries, key=lambda entry: entry.kind == "operation"):
        if entry.kind == "parameter" and not removes:
            patches["parameters.yaml"].setdefault("parameters", {})[entry.data["key"]] = change
            continue
        section = "definitions" if entry.kind in ("type", "field") else "operations"
        owners = patches[entry.file].setdefault("sources" if entry.file == "api.yaml" else section, {})
        owner = owners.setdefault(name_owner(entry), {})
        if entry.kind in ("type", "operation"):
            owners[name_owner(entry)] = change and (owner or {}) | change
        elif entry.kind == "field":
            owner.setdefault("fields", {})[entry.data["name"]] = change
        elif entry.kind == "parameter":
            keys = owner.get("parameters", entry.owner["parameters"])
            owner["parameters"] = [key for key in keys if key != entry.data["key"]]
        else:
            key = "responses" if entry.kind in ("response", "header") else entry.kind
            owner[key] = edit(entry.owner[key])
    overlays = {file: json.dumps({"patch": patch}, ensure_ascii=False) for file, patch in patches.items()}
    write(project / "model/overlay", overlays)


def publish(project, outputs):
    """Return the words in each output, and check the references of those that are OpenAPI documents."""
    run_apiglot("sync", cwd=project)
    texts = {"catalogs": read_files((project / "locales").rglob("*"))}
    for output in outputs:
        output.produce(project)
        texts[output.name] = read_files(output.list_files(project, "uk"))
    copies = [yaml.safe_load(path.read_text(encoding="utf-8")) for path in SOURCE.list_files(project, "uk")]
    for download in render(Project(project), "uk").files:
        texts["download"] = download.content.decode()
        copies.append(json.loads(download.content))
    assert [reference for copy in copies for reference in iter_dangling(copy, copy)] == []
    return {name: set(expectations.WORD.findall(text)) for name, text in texts.items()}


def iter_dangling(value, document):
    for reference in expectations.list_references(value):
        target = document
        for step in expectations.split_reference(reference):
            target = expectations.index_members(target).get(step)
        if target is None:
            yield reference
    for member in expectations.index_members(value).values():
        yield from iter_dangling(member, document)


def check(sample, way, seed, folder):
    private = choose_parts(list_candidates(sample, way), random.Random(f"{way} {seed}"))
    if way == "mark":
        sample.create_project(folder, private)
    else:
        shutil.copytree(sample.project, folder, dirs_exist_ok=True)
        entries = [entry for part in sorted(private, key=repr) for entry in sample.entries[part.word]]
        if way == "hide":
            hide(folder, entries)
        else:
            write_overlays(folder, entries, removes=way == "overlay removal")

    found = publish(folder, FEW_OUTPUTS if seed else OUTPUTS)

    secret, public = expectations.judge(sample.parts, private, way)
    is_downloadable = way in ("mark", "hide") and any(part.kind == "operation" for part in public.values())
    problems = ["no download"] if is_downloadable and "download" not in found else []
    for name, words in found.items():
        # A cluster would prune the fields that its CRD lacks, and the catalogs translate that export.
        keeps_fields = sample.is_crd and way in ("hide", "overlay removal") and name.startswith(("source", "catalogs"))
        if not keeps_fields:
            problems += (f"{name} leaks {secret[word]}" for word in words & secret.keys())
        # The site also has the download, which a patch makes Apiglot refuse.
        usual = sample.usual["pages" if name == "site" else name]
        problems += (f"{name} lost {public[word]}" for word in usual & public.keys() - words)
    assert not problems, "\n".join([f"private: {sorted(private, key=repr)}", *sorted(problems)])
    assert any(sample.usual["pages"] & words.keys() for words in (secret, public))


@pytest.mark.parametrize("seed", range(40))
@pytest.mark.parametrize("way", WAYS)
@pytest.mark.ci_cases(seed=[0])
def test_an_openapi_document_publishes_exactly_its_public_texts(open_sample, tmp_path, way, seed):
    check(open_sample(SPECS / "references.yaml"), way, seed, tmp_path)


@pytest.mark.parametrize("seed", range(5))
@pytest.mark.parametrize("way", WAYS)
@pytest.mark.ci_cases(seed=[0])
def test_a_crd_publishes_exactly_its_public_texts(open_sample, tmp_path, way, seed):
    check(open_sample(SPECS.parent / "greenhouse.yaml"), way, seed, tmp_path)


@pytest.mark.data
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("name", REAL)
@pytest.mark.repeats("test_an_openapi_document_publishes_exactly_its_public_texts")
def test_a_real_document_publishes_exactly_its_public_texts(open_sample, tmp_path, name, way, seed):
    check(open_sample(require_data(name)), way, seed, tmp_path)
