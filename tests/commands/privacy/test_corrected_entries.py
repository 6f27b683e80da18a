"""A value that an overlay replaces is withheld, with its earlier values, and its entry stays."""

import json
import shutil

import pytest
from apiglot.project import Project

from tests.commands.comparing.commits import commit
from tests.commands.comparing.overlaid import OVERLAY, create_project, patch_fields, update_oven, write_overlay
from tests.commands.privacy.projects import configure
from tests.commands.privacy.recording import format_api, list_entries, record_documents, release
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git

pytestmark = pytest.mark.slow

HOSTS = ("db.zqone.lan", "db.zqtwo.lan", "db.example.org")
"""The host of the old source, of the new one, and of the overlay."""
FACTS = {
    "default": ("default-changed", {"default": "HOST"}),
    "pattern": ("pattern-changed", {"pattern": "^HOST$"}),
    "rule": ("validation-changed", {"validations": [{"rule": "!self.endsWith('HOST')"}]}),
    "example": ("example-changed", {"example": "HOST"}),
    "message": ("validation-message-changed", {"validations": [{"rule": "self != ''", "message": "try HOST"}]}),
    "message expression": (
        "validation-message-changed",
        {"validations": [{"rule": "self != ''", "message_expression": "'try HOST'"}]},
    ),
}
RECORD = ("diff", "HEAD", "--api-only", "--record", "1.1")


@pytest.fixture
def top(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    git(tmp_path, "init", "-q", "-b", "main")
    return tmp_path


def format_field(host="", **keywords):
    """Return the CRD's line for a field `host`, from its keywords in the model."""
    schema = json.dumps({"type": "string"} | keywords).replace("HOST", host)
    schema = schema.replace("validations", "x-kubernetes-validations")
    return f"host: {schema.replace('message_expression', 'messageExpression')}"


def cover(top, **keywords):
    write_overlay(top, patch_fields(host=json.loads(json.dumps(keywords).replace("HOST", HOSTS[2]))))


def read_page(top):
    run_apiglot("sync")
    return (top / "docs/en/reference/changes.md").read_text()


def list_rules(top):
    return [rule for rule, *_ in list_entries(top)]


@pytest.mark.parametrize("fact", FACTS)
@pytest.mark.parametrize("time", ["with the change", "after recording", "two documents"])
@pytest.mark.ci_each_value
def test_a_covered_host_is_withheld_with_the_earlier_one(top, fact, time):
    rule, keywords = FACTS[fact]
    create_project(top, format_field(HOSTS[0], **keywords))
    shutil.copytree(top / "crds", top / "crds-1.0")
    update_oven(top, format_field(HOSTS[1], **keywords))

    if time == "after recording":
        run_apiglot(*RECORD)
        cover(top, **keywords)
    else:
        cover(top, **keywords)
        run_apiglot(*(RECORD if time == "with the change" else ("history", "crds-1.0", "crds")))
        assert "zq" not in (top / "model/changes.yaml").read_text()

    assert list_rules(top) == [rule]
    assert "zq" not in read_page(top)


@pytest.mark.parametrize("fact", ["default", "pattern", "rule"])
def test_a_change_that_an_overlay_covers_in_both_releases_is_recorded_without_its_values(top, fact):
    rule, keywords = FACTS[fact]
    create_project(top, format_field(HOSTS[0], **keywords))
    cover(top, **keywords)
    commit(top)
    update_oven(top, format_field(HOSTS[1], **keywords))
    cover(top, **keywords)  # Without `based_on`, the overlay is confirmed.

    run_apiglot(*RECORD)

    assert list_entries(top) == [(rule, "Oven.spec.host", "…", "…")]


@pytest.mark.parametrize("fact", ["default", "pattern", "rule"])
def test_a_source_that_only_catches_up_with_an_overlay_has_no_entry(top, fact):
    _, keywords = FACTS[fact]
    create_project(top, format_field(HOSTS[0], **keywords))
    cover(top, **keywords)
    commit(top)
    update_oven(top, format_field(HOSTS[2], **keywords))

    run_apiglot(*RECORD)

    assert list_entries(top) == []


@pytest.mark.parametrize(
    ("source", "patch", "expected"),
    [
        ({"maxLength": 50}, {"max_length": 60}, ("bound-tightened", "maxLength 60")),
        ({"maxLength": 50}, {"max_length": 50, "min_length": 2}, ("bound-tightened", "maxLength 50")),
        ({"pattern": "^[a-y]+$"}, {"pattern": "^[a-z]+$"}, ("pattern-added", "^[a-z]+$")),
        ({"type": "integer"}, {"type": "boolean"}, ("type-changed", "boolean")),
        (
            {"validations": [{"rule": "!self.endsWith('.zq.lan')"}]},
            {"validations": [{"rule": "!self.endsWith('.example.org')"}]},
            ("validation-added", "!self.endsWith('.example.org')"),
        ),
        (
            {"validations": [{"rule": "self != ''", "message": "it is requird"}]},
            {"validations": [{"rule": "self != ''", "message": "it is required"}]},
            ("validation-added", "self != ''; message: it is required"),
        ),
    ],
    ids=["limit", "another limit", "pattern", "type", "rule", "message"],
)
def test_a_corrected_break_is_recorded_as_the_page_shows_it(top, source, patch, expected):
    create_project(top, "host")
    update_oven(top, format_field(**source))
    cover(top, **patch)

    run_apiglot(*RECORD)

    assert [(rule, revision) for rule, _, _, revision in list_entries(top)] == [expected]


@pytest.mark.parametrize(
    ("type_", "defaults", "shown"),
    [
        ("integer", (111122223333, 444455556666, 123456789012), "…"),
        ("integer", (40, 60, 55), "40"),
        ("object", [{host: 1} for host in HOSTS], "…"),
    ],
    ids=["account number", "small number", "key of an object"],
)
def test_an_earlier_default_is_withheld_if_it_can_identify_something(top, type_, defaults, shown):
    old, new, corrected = defaults
    create_project(top, format_field(type=type_, default=old))
    release(top, "1.1", format_field(type=type_, default=new))

    cover(top, default=corrected)

    assert list_entries(top) == [("default-changed", "Oven.spec.host", shown, "…")]


def test_a_default_that_a_patch_removes_has_no_entry(top):
    create_project(top, format_field(default=HOSTS[0]))
    release(top, "1.1", format_field(default=HOSTS[1]))

    cover(top, default=None)

    assert list_entries(top) == []


@pytest.mark.parametrize("time", ["after recording", "two documents"])
def test_a_corrected_limit_keeps_its_entry_without_the_number_of_the_source(top, time):
    create_project(top, format_field(maxLength=90, minLength=1))
    shutil.copytree(top / "crds", top / "crds-1.0")
    update_oven(top, format_field(maxLength=50, minLength=2))
    if time == "after recording":
        run_apiglot(*RECORD)

    cover(top, max_length=60)
    if time == "two documents":
        run_apiglot("history", "crds-1.0", "crds")

    values = sorted((base, revision) for _, _, base, revision in list_entries(top))
    assert values == [("maxLength 90", "maxLength …"), ("minLength 1", "minLength 2")]
    assert "maxLength …" in read_page(top)


@pytest.mark.parametrize(("corrected", "expected"), [("boolean", [("string", "boolean")]), ("string", [])])
def test_a_corrected_type_is_recorded_from_documents_as_the_page_shows_it(top, corrected, expected):
    create_project(top, format_field())
    shutil.copytree(top / "crds", top / "crds-1.0")
    update_oven(top, format_field(type="integer"))
    cover(top, type=corrected)

    run_apiglot("history", "crds-1.0", "crds")

    assert [(base, revision) for _, _, base, revision in list_entries(top)] == expected


def test_a_description_that_a_new_overlay_covers_is_not_recorded(top):
    create_project(top, format_field(description="Where to pull from. Staff use pull.zqcorp.lan."))
    update_oven(top, format_field(description="The registry. Staff use pull.zqcorp.lan."))
    write_overlay(top, {"texts": {"Oven.spec.host": "The registry."}})

    run_apiglot(*RECORD)

    assert Project(top).imported.releases[0].changes == ()


def test_old_prose_and_rules_do_not_repeat_an_earlier_default(top):
    def field(host, **keywords):
        return format_field(host, default="HOST", **keywords)

    rules = [{"rule": "self != 'HOST'"}]
    create_project(top, field(HOSTS[0], description="The server, by default HOST here.", validations=rules))
    release(top, "1.1", field(HOSTS[1], description="The database."))

    cover(top, default="HOST")

    assert sorted(list_rules(top)) == ["default-changed", "description-changed", "validation-removed"]
    assert "zq" not in read_page(top)


@pytest.mark.parametrize("time", ["with the change", "after recording"])
def test_an_overlay_with_only_examples_covers_the_recorded_ones(top, time):
    create_project(top, format_field(example=HOSTS[0]))
    update_oven(top, format_field(example=HOSTS[1]))
    if time == "after recording":
        run_apiglot(*RECORD)

    write_overlay(top, {"examples": {"Oven.spec.host": HOSTS[2]}})
    if time == "with the change":
        run_apiglot(*RECORD)

    assert list_rules(top) == ["example-changed"]
    assert "zq" not in read_page(top)


def test_a_replaced_example_takes_no_equal_default_along(top):
    create_project(top, format_field(type="integer", default=40, example=60), "pin")
    configure(top, hide=["*.pin"])
    write_overlay(top, {"examples": {"Oven.spec.host": 75}, "patch": {"short_names": ["ov"]}})

    release(top, "1.1", format_field(type="integer", default=60, example=60), "pin")

    assert list_entries(top) == [("default-changed", "Oven.spec.host", "40", "60")]


def test_a_default_that_became_a_private_value_keeps_its_entry(top):
    create_project(top, format_field(enum=["a", "zq"], default="a"))
    release(top, "1.1", format_field(enum=["a", "zq"], default="zq"))

    cover(top, enum=["a"])

    assert list_entries(top) == [("default-changed", "Oven.spec.host", '"a"', "…")]


@pytest.mark.parametrize("others", [{}, {"reason": "FieldValueForbidden"}], ids=["alone", "with a reason"])
def test_a_removed_rule_is_not_printed_whatever_its_message(top, others):
    def field(message):
        return format_field(validations=[{"rule": "self != 'zq'", "message": message, **others}])

    create_project(top, "host")
    release(top, "1.1", field("no, not zq"))
    assert "zq" in read_page(top)

    cover(top, validations=None)

    assert "zq" not in read_page(top)


@pytest.mark.parametrize("message", ["too shrt", "too short"], ids=["alone", "beside a correction"])
def test_the_earlier_expression_of_a_removed_rule_is_not_printed(top, message):
    public = {"rule": "size(self) > 1", "message": "too shrt"}
    create_project(top, format_field(validations=[public]))
    for name, host in (("1.1", HOSTS[0]), ("1.2", HOSTS[1])):
        release(top, name, format_field(host, validations=[public, {"rule": "self != 'HOST'", "message": "reserved"}]))

    cover(top, validations=[public | {"message": message}])

    assert "zq" not in read_page(top)


def test_the_messages_of_a_removed_rule_are_not_printed(top):
    def field(message):
        return format_field(validations=[{"rule": "self != ''", "message": message, "reason": "FieldValueForbidden"}])

    create_project(top, field("ask zqone"))
    release(top, "1.1", field("ask zqtwo"))

    cover(top, validations=None)

    assert list_entries(top) == []


def test_a_withheld_value_returns_when_its_overlay_is_deleted(top):
    create_project(top, format_field(default=HOSTS[0]))
    release(top, "1.1", format_field(default=HOSTS[1]))
    cover(top, default="HOST")
    assert "changed from `…` to `…`" in read_page(top)

    (top / OVERLAY).unlink()

    assert HOSTS[0] in read_page(top)


def test_the_servers_setting_covers_the_former_host(top):
    def api(host):
        return json.dumps(json.loads(format_api({"/sheds": {}})) | {"servers": [{"url": f"https://{host}"}]})

    record_documents(top, api(HOSTS[0]), api(HOSTS[1]), servers=[f"https://{HOSTS[2]}"])

    assert "server-removed" in list_rules(top)
    assert "zq" not in read_page(top)
