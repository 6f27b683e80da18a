"""After an upgrade, each key of an overlay changes a page, or `check` says that it does not."""

import json
import re
import shutil

import pytest
from apiglot import Project
from apiglot.commands.checking.model.overlays import check_overlay_effects
from apiglot.model.api import Keywords
from apiglot.model.overlays.patches import CHILDREN, IDENTITY

from tests.compat.archives import RELEASES, read_folder, unpack
from tests.compat.editing import write
from tests.compat.freeze import HERE
from tests.compat.overlay_keys import KEYWORDS, LAMP, LINKS, MANIFEST, TARGETS, render
from tests.compat.upgrading import WITH_LAMPS, commit_sources_then_edit, records_imports, run

BADGES = {
    **dict.fromkeys(("required", "immutable", "read_only", "deprecated"), True),
    "default": "zqdefault",
    "stage": "alpha",
    "feature_gate": "zqgate",
}


def copy_release(name, folder):
    project = unpack(f"{name}/project", folder / "project")
    # This override leaves out the example.
    shutil.rmtree(project / "templates")
    if records_imports(project):
        # Unlike the frozen document, this one has an operation with a body.
        shutil.copy(HERE / "inputs-overlays/shop.yaml", project)
    else:
        commit_sources_then_edit(project)
    return project


def upgrade(project):
    sources = "crd.yaml api.json shop.yaml --keep-edits" if records_imports(project) else "crd.yaml api.json"
    for command in ("update", f"import {sources}", "update"):
        run(project, command)


def read_schemas(release):
    """Return the keys of each record that a release accepts."""
    keys = {}
    for file, content in read_folder(f"{release}/project/model/.schema").items():
        schema = json.loads(content)
        for name, record in {file: schema, **schema.get("$defs", {})}.items():
            keys[name] = set(record.get("properties", ()))
    return keys


@pytest.fixture(scope="module")
def upgraded(tmp_path_factory):
    project = copy_release("0.2.0", tmp_path_factory.mktemp("overlays"))
    upgrade(project)
    return project


def try_overlay(folder, page, overlay):
    """Return the English pages with an overlay, and what `check` says about it."""
    file = folder / f"model/overlay/{page}.yaml"
    write(file, json.dumps(overlay, indent=1))
    try:
        project = Project.load(folder)
        return render(project), [finding.advice for finding in check_overlay_effects(project)]
    finally:
        file.unlink()


def nest(path, changes):
    return {path[0]: nest(path[1:], changes)} if path else changes


def test_the_cases_cover_every_schema_keyword():
    assert set(Keywords.__struct_fields__) - {"xml"} == KEYWORDS.keys(), "add a value to KEYWORDS in overlay_keys.py"


@pytest.mark.parametrize("release", RELEASES)
def test_the_cases_cover_every_key_of_a_release(release):
    accepted = read_schemas(release)
    structure = {"group", "version", "kind", *CHILDREN[""], *CHILDREN["definitions"]}
    structure.update(*IDENTITY.values())
    structure.add("write_only")  # This short form is only for model files.

    assert accepted["overlay.json"] <= {
        "texts",
        "examples",
        "example",
        "links",
        "badges",
        "patch",
        "based_on",
        "format",
    }
    if "patch" in accepted["overlay.json"]:
        assert accepted["BadgeOverrides"] == BADGES.keys()
        for target in TARGETS.values():
            # `xml` needs an XML body, and has the next test.
            assert accepted[target.schema] - structure <= {*target.values, "xml"}, target.schema


@pytest.mark.slow
def test_a_patch_of_xml_reaches_the_xml_samples(tmp_path):
    document = (HERE / "inputs-overlays/shop.yaml").read_text(encoding="utf-8")
    write(tmp_path / "shop.yaml", document.replace("application/json", "application/xml"))
    Project.create(tmp_path / "project", tmp_path / "shop.yaml", locales=["en"])
    changes = {"xml": {"name": "zqroot"}, "fields": {"count": {"xml": {"name": "zqelement"}}}}

    pages, findings = try_overlay(
        tmp_path / "project", "definitions/order", {"patch": nest(("definitions", "Order"), changes)}
    )

    assert "<zqroot>" in pages
    assert "<zqelement>" in pages
    assert not findings


@pytest.mark.slow
@pytest.mark.parametrize("name", TARGETS)
@pytest.mark.ci_cases(name=TARGETS.keys() - {"REST field", "type of a kind", "REST parameter", "operation of a kind"})
def test_each_key_of_a_patch_is_either_shown_or_reported(upgraded, name):
    target, unpatched = TARGETS[name], render(Project.load(upgraded))
    wrong = []

    for key, value in target.values.items():
        pages, findings = try_overlay(upgraded, target.page, {"patch": nest(target.path, {key: value})})
        words = re.findall(r"zq[a-z]+|9107", json.dumps(value).lower())
        is_shown = pages != unpatched and all(word in pages for word in words)
        if is_shown == bool(findings):
            wrong.append((key, findings))

    assert [] == wrong


@pytest.mark.slow
@pytest.mark.parametrize(
    ("page", "key"),
    [(LAMP, "Lamp.spec.watts"), ("definitions/order", "Order"), ("parameters", "shelf"), ("discovery", "placeOrder")],
)
@pytest.mark.ci_cases(key=["Lamp.spec.watts", "shelf", "placeOrder"])
def test_each_badge_is_either_shown_or_reported(upgraded, page, key):
    unpatched = render(Project.load(upgraded))
    wrong = []

    for badge, value in BADGES.items():
        pages, findings = try_overlay(upgraded, page, {"badges": {key: {badge: value}}})
        if (pages != unpatched) == bool(findings):
            wrong.append((badge, findings))

    assert [] == wrong


@pytest.mark.slow
@pytest.mark.parametrize("release", WITH_LAMPS)
def test_overlays_that_were_written_before_the_upgrade_keep_their_effects(release, tmp_path):
    project, accepted = copy_release(release, tmp_path), read_schemas(release)["overlay.json"]
    sections = {
        "texts": {"Lamp.spec.lit": "zqtext"},
        "examples": {"Lamp.spec.age": 9107},
        "example": MANIFEST,
        "links": LINKS,
        "badges": {"Lamp.spec.watts": {"feature_gate": "zqgate"}},
        "patch": {"short_names": ["zqshort"]},
    }
    overlays = {LAMP: {key: value for key, value in sections.items() if key in accepted}}
    if "patch" in accepted:
        overlays["discovery"] = {"patch": {"operations": {"GET /orders/{id}": {"produces": ["application/zqout"]}}}}
    for page, overlay in overlays.items():
        write(project / f"model/overlay/{page}.yaml", json.dumps(overlay))

    upgrade(project)

    pages = render(Project.load(project))
    assert [] == [word for word in re.findall(r"zq[a-z]+|9107", json.dumps(overlays)) if word not in pages]
    assert [] == list(check_overlay_effects(Project.load(project)))


@pytest.mark.slow
def test_new_media_types_reach_curl_and_keep_the_examples(upgraded):
    changes = {"consumes": ["application/vnd.in+json"], "produces": ["application/vnd.out+json"]}

    pages, findings = try_overlay(upgraded, "discovery", {"patch": {"operations": {"POST /orders": changes}}})

    assert "content-type: application/vnd.in+json" in pages
    assert "content-type: application/json" not in pages
    assert all(text in pages for text in ("application/vnd.out+json", '"count": 2', '"count": 3'))
    assert [] == findings


ORDER = ("definitions", "Order")
BOTH_FORMATS = {"consumes": ["text/csv"], "body": {"type": "string", "content": [{"name": "text/plain"}]}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("page", "overlay", "advice"),
    [
        ("definitions/order", {"patch": nest(ORDER, {"fields": {"notes": None}})}, "entry to remove; did you mean"),
        ("definitions/order", {"patch": nest(ORDER, {"descripton": None})}, "key to remove; did you mean"),
        ("definitions/order", {"patch": nest(ORDER, {"description": "A."}), "texts": {"Order": "B."}}, "of `texts`"),
        ("definitions/order", {"based_on": {"Order": "An order."}}, "`texts` has no entry"),
        ("discovery", {"patch": nest(("operations", "POST /orders"), BOTH_FORMATS)}, "`content` replaces it"),
        ("discovery", {"patch": nest(("operations", "GET /orders/{id}"), {"consumes": ["text/csv"]})}, "needs `body`"),
    ],
)
def test_check_names_the_line_of_a_key_without_effect(upgraded, page, overlay, advice):
    file = upgraded / f"model/overlay/{page}.yaml"
    write(file, json.dumps(overlay, indent=1))
    findings = Project.load(upgraded).check(only=["model"])
    file.unlink()

    (finding,) = (each for each in findings if each.check == "overlay-unused")
    assert advice in finding.advice
    assert f'"{finding.advice.split()[0]}"' in json.dumps(overlay, indent=1).splitlines()[finding.line - 1]
