"""A document gives the same pages, verdicts and secrecy however it is split into files."""

import json
import posixpath
import random
import re
from copy import deepcopy

import pytest
import yaml
from apiglot.project import Project

from tests.rest.pages import OK, describe_api, json_body, ref
from tests.support.outputs import OUTPUTS
from tests.support.small_sources import write

MARK = {"x-internal": True}
SECRET = re.compile(r"\bzq|Zq[A-Z-]")
LIMITED = ("label", "seeds", "depth", "coupon", "season", "remark")


def describe_shop(seed, limit=40):
    """Return a document and its `hide`. The seed chooses which of the two withholds each part."""
    rng, hide = random.Random(seed), []

    def withhold(name, part):
        if rng.choice([True, False]):
            return MARK | part
        hide.append(name)
        return part

    def query(name, schema):
        return {"name": name, "in": "query", "schema": schema}

    text, secret = {"type": "string", "maxLength": limit}, {"type": "string", "description": "zq text"}
    size = {"properties": {"depth": text, "zqMargin": withhold("Article.size.zqMargin", secret)}}
    article = {"label": text, "size": size, "zqCost": withhold("Article.zqCost", secret)}
    schemas = {
        "Article": {"properties": article, "example": {"label": "Pears", "zqCost": "1"}},
        "Packet": {"allOf": [ref("Article"), {"properties": {"seeds": text}, "required": ["zqCost"]}]},
        "Gift": {"allOf": [ref("Packet"), ref("ZqAudit"), {"properties": {"zqCost": {"description": "zq again"}}}]},
        "ZqAudit": MARK | {"properties": {"zqAuditor": secret}},
        "ZqPurge": {"properties": {"zqReason": secret}},
    }
    debug = withhold("parameters/zqDebug", query("zqDebug", secret))
    gift = json_body(ref("Gift"), example={"label": "Plums", "zqCost": "2", "zqAuditor": "3"})
    paths = {
        "/gifts": {
            "parameters": [query("season", text)],
            "post": {"parameters": [debug, query("coupon", text)], "requestBody": gift, "responses": OK},
            "put": withhold("PUT /gifts", {"summary": "zq", "requestBody": json_body(ref("ZqPurge")), "responses": OK}),
        },
        "/notes": {"post": {"requestBody": json_body({"properties": {"remark": text}}), "responses": OK}},
    }
    return json.loads(json.dumps(describe_api(paths, schemas))), hide


def split_document(document, seed):
    """Move schemas, paths, parameters and bodies to files of their own or to shared ones. Return the files."""
    rng, root = random.Random(seed), deepcopy(document)
    files, addresses = {"api.yaml": root}, {}

    def move(value, name):
        file = rng.choice([None, f"parts/{name}.yaml", "common.yaml", "parts/more/shared.yaml"])
        if file is None:
            return value
        if name in file:
            files[file] = value
            return {"$ref": f"{file}#"}
        files.setdefault(file, {})[name] = value
        return {"$ref": f"{file}#/{name}"}

    schemas = root["components"]["schemas"]
    for name in list(schemas):
        schemas[name] = move(schemas[name], name)
        addresses[ref(name)["$ref"]] = schemas[name].get("$ref", f"api.yaml{ref(name)['$ref']}")
        if "$ref" in schemas[name] and rng.choice([True, False]):
            del schemas[name]
    for number, (path, item) in enumerate(root["paths"].items()):
        for owner in (each for each in (item, item["post"]) if "parameters" in each):
            owner["parameters"] = [move(each, each["name"]) for each in owner["parameters"]]
        item["post"]["requestBody"] = move(item["post"]["requestBody"], f"body{number}")
        root["paths"][path] = move(item, f"path{number}")
    return {file: dump_file(file, content, addresses) for file, content in files.items()}


def dump_file(file, content, addresses):
    def relate(value):
        if "$ref" not in value:
            return value
        target, _, pointer = addresses.get(value["$ref"], value["$ref"]).partition("#")
        relative = "" if target == file else posixpath.relpath(target, posixpath.dirname(file) or ".")
        return {"$ref": f"{relative}#{pointer}".rstrip("#")}

    return yaml.safe_dump(json.loads(json.dumps(content), object_hook=relate), sort_keys=False)


def keep_whole(document, _seed):
    return {"api.yaml": yaml.safe_dump(document, sort_keys=False)}


def create_project(folder, seed, arrange):
    document, hide = describe_shop(seed)
    write(folder / "api", arrange(document, seed))
    Project.create(folder, folder / "api/api.yaml", locales=["en", "uk"])
    with (folder / "apiglot.yml").open("a") as file:
        file.write(f"hide: {json.dumps(hide)}\n")
    return folder


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.ci_cases(seed=[0])
def test_pages_equal_those_of_the_single_file(tmp_path, seed):
    pages = []
    for arrange in (keep_whole, split_document):
        folder = create_project(tmp_path / arrange.__name__, seed, arrange)
        Project.load(folder).generate(locales=["en"])
        pages.append({path.name: path.read_text() for path in (folder / "docs/en/reference").rglob("*.md")})

    assert pages[0] == pages[1]
    assert "label" in pages[1]["gift.md"]
    assert not SECRET.search("".join(pages[1].values()))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
@pytest.mark.ci_cases(seed=range(3))
def test_verdicts_equal_those_of_the_single_file_and_name_the_changed_lines(apiglot, tmp_path, monkeypatch, seed):
    monkeypatch.chdir(tmp_path)
    verdicts = []
    for arrange in (keep_whole, split_document):
        for side, limit in (("old", 40), ("new", 20)):
            write(tmp_path / side, arrange(describe_shop(seed, limit)[0], seed))
        result = apiglot("diff", "old/api.yaml", "new/api.yaml", "--api-only", "--format", "json")
        changes = json.loads(result.stdout)["changes"]
        verdicts.append([(each["fingerprint"], each["level"]) for each in changes])

        names = [re.split(r"[. ]", each["path"].removesuffix(" maxLength"))[-1] for each in changes]
        assert set(names) == set(LIMITED)
        for name, change in zip(names, changes, strict=True):
            line = (tmp_path / change["file"]).read_text().splitlines()[change["line"] - 1]
            assert line.strip(" -") in (f"{name}:", f"name: {name}")
    assert verdicts[0] == verdicts[1]


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "arrange"), [(0, split_document), (1, split_document), (2, keep_whole)])
@pytest.mark.ci_cases(seed=[0, 2])
def test_no_output_has_a_withheld_word(tmp_path, seed, arrange):
    project = create_project(tmp_path, seed, arrange)
    hide = " ".join(describe_shop(seed)[1])
    marked = [word for word in ("zqMargin", "zqCost", "zqDebug", "zqAuditor", "ZqAudit") if word not in hide]
    marked += [] if "PUT" in hide else ["ZqPurge", "zqReason"]

    # A document of several files cannot be exported as one.
    for output in (each for each in OUTPUTS if each.name != "source-file" or arrange is keep_whole):
        output.produce(project)
        files = [file for file in output.list_files(project, "uk") if "assets" not in file.parts]
        text = "".join(f"{file.name} {file.read_text(errors='replace')}" for file in files)

        # `hide` is about pages: a translated source and the schemas describe the whole API.
        assert not re.findall("|".join(marked) if output.writer in ("source", "schemas") else SECRET, text), output
    assert "Plums" in (project / "site/uk/openapi.json").read_text()
    exported = Project.from_sources(project / "out/source/uk/api.yaml").api
    assert {"Article", "Gift", "Packet"} <= {each.name for each in exported.definitions()}
    assert not exported.sources[0].left_out
