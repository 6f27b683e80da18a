"""The report shows the effect first, at the author's own lines, and in the words of the place where it runs."""

import json

import pytest
from apiglot.changes.reports.markdown import NO_NEWS

from tests.commands.comparing.bakery import diff, read_report
from tests.commands.comparing.ovens import SPEC_LINE, diff_branch, format_crd, format_rest, save_oven, start_branch
from tests.commands.comparing.pages.lamps import commit, write

pytestmark = pytest.mark.slow


def show(form, *words):
    return diff("main...", "crds", "--api-only", "--format", form, *words).stdout


@pytest.fixture
def alpha(empty):
    """The only version starts to refuse a value, among many harmless changes."""
    save_oven(empty, "mode", tag="v2.0.0", version="v1alpha1")
    start_branch(empty)
    save_oven(empty, *"abcdefghijkl", "mode: {type: string, enum: [fan, grill]}", version="v1alpha1")


@pytest.mark.usefixtures("alpha")
def test_break_in_an_alpha_version_is_in_the_heading_and_comes_first():
    heading = "Passed: 1 breaking change below error level"
    comment, page = show("markdown"), show("html")

    assert f"### {heading}\n" in comment
    assert comment.partition("<details")[2].startswith(" open><summary>1 breaking change")
    assert "title=enum-added" in next(line for line in show("github").splitlines() if line.startswith("::notice"))
    assert show("text").index("Oven.spec.mode") < show("text").index("Oven.spec.a ")
    assert page.index(f">{heading}</h1>") < page.index("Oven.spec.mode") < page.index('<details class="fold"')


@pytest.mark.usefixtures("alpha")
@pytest.mark.parametrize(("caller", "remedy"), [("", "--stability stable"), ("action", "stability: stable")])
def test_api_without_a_stable_version_is_told_how_to_protect_it(monkeypatch, caller, remedy):
    monkeypatch.setenv("APIGLOT_CALLER", caller)

    for form in ("text", "markdown", "github", "html", "json"):
        assert remedy in show(form)
    assert (
        []
        == diff_branch("crds", "--stability", "stable")["advice"]
        == diff_branch("crds", "--fail-on", "info")["advice"]
    )


@pytest.fixture
def removed(empty):
    save_oven(empty, "door", "heat", tag="v1.0.0")
    start_branch(empty)
    save_oven(empty, "heat")
    return empty


def test_annotation_names_the_source_from_the_top_of_the_repository(removed, monkeypatch):
    save_oven(removed, "heat: {type: integer}")
    monkeypatch.chdir(removed / "crds")

    lines = diff("main...", "oven.yaml", "--api-only", "--format", "github").stdout.splitlines()

    assert lines[1].startswith(f"::error title=field-removed,file=crds/oven.yaml,line={SPEC_LINE}::")
    assert lines[2].startswith(f"::error title=type-changed,file=crds/oven.yaml,line={SPEC_LINE + 3}::")


def test_field_is_found_below_lists_and_in_a_file_of_several_crds(empty):
    mixer = format_crd("speed", kind="Mixer") + "---\n"
    racks = "racks:\n  type: array\n  items:\n    type: object\n    properties:\n      a.b: {type: TYPE}"
    for name, type_ in (("old", "string"), ("new", "integer")):
        write(empty, f"{name}.yaml", mixer + format_crd(racks.replace("\n", "\n" + " " * 16).replace("TYPE", type_)))

    (change,) = read_report("old.yaml", "new.yaml", "--api-only")["changes"]

    assert "a.b:" in (empty / change["file"]).read_text().splitlines()[change["line"] - 1]


def test_operations_and_schemas_are_found_in_a_document(empty):
    for name, type_ in (("old", "string"), ("new", "integer")):
        parameters = [{"name": "size", "in": "query", "schema": {"type": type_}}]
        document = json.loads(format_rest("shop", parameters=parameters))
        document["components"] = {"schemas": {"Cake": {"properties": {"weight": {"type": type_}}}}}
        write(empty, f"{name}.json", json.dumps(document, indent="\t"))

    lines = (empty / "new.json").read_text().splitlines()
    changes = read_report("old.json", "new.json", "--api-only")["changes"]

    starts = {"".join(lines[change["line"] - 1 : change["line"] + 1]).replace("\t", "") for change in changes}
    assert {'{"name": "size",', '"weight": {"type": "integer"'} == starts


@pytest.mark.usefixtures("removed")
@pytest.mark.parametrize(
    ("variable", "value", "remedy"),
    [
        ("APIGLOT_CALLER", "", "--ack"),
        ("APIGLOT_CALLER", "action", "ack: acknowledgements.yml"),
        ("APIGLOT_ACK", "", "APIGLOT_ACK: acknowledgements.yml"),
    ],
)
def test_way_out_names_the_option_of_the_caller(monkeypatch, variable, value, remedy):
    monkeypatch.setenv(variable, value)

    for form in ("text", "markdown", "html"):
        assert (True, remedy == "--ack") == (remedy in show(form), " --ack" in show(form))


@pytest.mark.parametrize("content", ["", "# Accepted changes\n", "acknowledgements:\n", "acknowledgements: []\n"])
def test_empty_acknowledgement_file_is_valid(removed, content):
    write(removed, "acks.yml", content)

    assert "replace the content of `acks.yml` with this:\nacknowledgements:\n" in show("text", "--ack", "acks.yml")


def test_merged_acknowledgement_makes_no_noise(removed):
    entry = {"fingerprint": diff_branch()["changes"][0]["fingerprint"], "reason": "Never used."}
    write(removed, "acks.yml", json.dumps({"acknowledgements": [entry]}))
    words = ("HEAD", "crds", "--ack", "acks.yml", "--api-only", "--format")
    assert "Never used." in diff(*words, "markdown").stdout

    commit(removed)

    assert not any("Never used." in diff(*words, form).stdout for form in ("text", "markdown", "html"))
    assert diff(*words, "markdown").stdout.rstrip().endswith(NO_NEWS)
    assert NO_NEWS not in show("markdown", "--ack", "acks.yml")
