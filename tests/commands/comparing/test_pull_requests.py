"""The diff is never silently off: a changed source is noticed, and a branch answers only for its own changes."""

import json
import shutil

import pytest

from tests.commands.comparing.commits import commit
from tests.rest.pages import OK, describe_api
from tests.sources.build import crd_data
from tests.support.git_commands import git


def write_crd(path, *fields, kind="Widget"):
    spec = {"type": "object", "properties": {name: {"type": "string"} for name in fields}}
    crd = crd_data({"type": "object", "properties": {"spec": spec}})
    crd["spec"]["names"] = {"kind": kind, "plural": f"{kind.lower()}s"}
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps(crd), encoding="utf-8")


@pytest.fixture
def top(tmp_path, monkeypatch):
    """A repository with CRDs in crds/, entered at its project in api/."""
    top = tmp_path / "top"
    (top / "api").mkdir(parents=True)
    (top / "api/apiglot.yml").write_text("title: Widgets\n", encoding="utf-8")
    write_crd(top / "crds/widget.json", "size", "color")
    git(top, "init", "-q", "-b", "main")
    monkeypatch.chdir(top / "api")
    return top


def check(apiglot):
    result = apiglot("check", "--only", "model")
    return result.exit_code, [name for name in ("source-changed", "source-unchecked") if name in result.stdout]


def list_not_compared(apiglot, base="HEAD"):
    return [each["reason"] for each in json.loads(apiglot("diff", base, "--format", "json").stdout)["not_compared"]]


@pytest.mark.slow
@pytest.mark.parametrize("words", ["../crds", "../crds/widget.json", "../crds/*.json", "../crds --source mine"])
def test_a_source_in_the_repository_is_tracked_without_a_setting(top, apiglot, words):
    apiglot("import", *words.split())
    commit(top)
    assert ((0, []), []) == (check(apiglot), list_not_compared(apiglot))
    apiglot("import")
    assert "" == git(top, "status", "--porcelain")

    write_crd(top / "crds/widget.json", "size")
    assert (1, ["source-changed"]) == check(apiglot)
    assert ["source-changed"] == list_not_compared(apiglot) == list_not_compared(apiglot, "main...HEAD")

    apiglot("import", "--if-present")
    assert ((0, []), 1) == (check(apiglot), apiglot("diff", "HEAD").exit_code)


@pytest.mark.parametrize("words", ["../../outside", "../crds --only example.org", "-"])
def test_a_source_that_cannot_be_read_again_is_named(top, apiglot, words):
    shutil.copytree(top / "crds", top.parent / "outside")
    apiglot("import", *words.split(), stdin=(top / "crds/widget.json").read_text())
    commit(top)

    assert (0, ["source-unchecked"]) == check(apiglot)
    assert "1 item not compared" in apiglot("diff", "HEAD").stdout


@pytest.mark.parametrize("settings", ["", "sources: {crds: ../crds, more: ../more}\n"])
def test_a_missing_source_does_not_turn_off_the_others(top, apiglot, settings):
    (top / "api/apiglot.yml").write_text(f"title: Widgets\n{settings}", encoding="utf-8")
    write_crd(top / "more/gadget.json", "size", kind="Gadget")
    apiglot("import", "../crds")
    apiglot("import", "../more")
    assert (0, []) == check(apiglot)

    shutil.rmtree(top / "more")
    write_crd(top / "crds/widget.json", "size")

    assert (1, ["source-changed", "source-unchecked"]) == check(apiglot)


def test_an_overwritten_source_is_not_imported_again(top, apiglot):
    write_crd(top / "next/widget.json", "size")
    apiglot("import", "../crds")
    apiglot("import", "../next")
    commit(top)

    assert 0 == apiglot("import").exit_code
    assert (0, "") == (check(apiglot)[0], git(top, "status", "--porcelain"))


def test_a_manual_edit_passes_but_does_not_hide_a_changed_source(top, apiglot):
    apiglot("import", "../crds")
    model = next((top / "api/model").rglob("widget-v1.yaml"))
    model.write_text(model.read_text().replace("plural: widgets", "plural: things"))
    assert (0, []) == check(apiglot)

    write_crd(top / "crds/widget.json", "size")

    assert (1, ["source-changed"]) == check(apiglot)


def write_rest_api(path, **defaults):
    fields = {name: {"type": "boolean", "description": f"Whether it is {name}."} for name in ("glazed", "fired")}
    for name, default in defaults.items():
        fields[name]["default"] = default
    pot = {"type": "object", "required": list(fields), "properties": fields}
    path.write_text(json.dumps(describe_api({"/pots": {"get": {"responses": OK}}}, {"Pot": pot})), encoding="utf-8")


@pytest.mark.parametrize("edited", ["nothing", "glazed", "fired"])
def test_a_default_that_an_earlier_release_dropped_is_no_changed_source(top, apiglot, edited):
    write_rest_api(top / "pots.json")
    apiglot("import", "../pots.json")
    header, model = top / "api/model/api.yaml", top / "api/model/definitions/pot.yaml"
    header.write_text(header.read_text().replace("  keeps_zero_defaults: true\n", ""))
    model.write_text(model.read_text().replace(f"it is {edited}", f"it was {edited}"))

    write_rest_api(top / "pots.json", glazed=False)
    assert (0, []) == check(apiglot)

    write_rest_api(top / "pots.json", glazed=True)
    assert (1, ["source-changed"]) == check(apiglot)


@pytest.fixture
def behind(top, apiglot):
    """A branch without changes, whose base has since gained a field."""
    apiglot("import", "../crds")
    commit(top)
    git(top, "branch", "topic")
    write_crd(top / "crds/widget.json", "size", "color", "light")
    apiglot("import")
    commit(top)
    git(top, "switch", "-q", "topic")
    commit(top)
    return top


@pytest.mark.parametrize("words", ["main...", "main...HEAD", "main...topic", "main... topic"])
def test_three_dots_compare_from_the_merge_base(behind, apiglot, words):
    result = apiglot("diff", *words.split())

    assert (0, "") == (result.exit_code, result.stderr)
    assert f"main (merge base {git(behind, 'rev-parse', 'main~')[:7]}) to " in result.stdout


def test_an_open_range_includes_the_working_tree(behind, apiglot):
    write_crd(behind / "crds/widget.json", "size")
    apiglot("import")

    result = apiglot("diff", "main...")

    assert (1, True, False) == (result.exit_code, "color" in result.stdout, "light" in result.stdout)


@pytest.mark.usefixtures("behind")
@pytest.mark.parametrize("words", ["main", "main topic", "main..topic", "main --quiet"])
def test_the_plain_form_says_that_the_branch_is_behind(apiglot, words):
    result = apiglot("diff", *words.split())

    assert 1 == result.exit_code
    assert "is 1 commit behind main" in result.stderr
    assert "`apiglot diff main..." in result.stderr


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ("mian...HEAD", "mian: No such"),
        ("main...HEAD topic", "Leave out topic"),
        ("main...alone", "No common ancestor"),
    ],
)
def test_a_wrong_range_is_explained(behind, apiglot, words, message):
    git(behind, "branch", "alone", git(behind, "commit-tree", "-m", "Alone", "HEAD^{tree}").strip())

    result = apiglot("diff", *words.split())

    assert 3 == result.exit_code
    assert message in result.stderr
