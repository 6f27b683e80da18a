"""*What changed* says what the diff says, for every rule and variant, and prints no name that the importer made up."""

import re
from itertools import pairwise
from pathlib import Path

import pytest
import yaml
from apiglot.changes.diff import find_changes
from apiglot.changes.labels import Label, parse_label
from apiglot.changes.rules import RULES, get_rule, get_sentence
from apiglot.commands.comparing.api.releases import record_release
from apiglot.document.nodes import ChangesPage
from apiglot.document.structure.outline import build_outline
from apiglot.document.structure.release_labels import LEVELS, WORD_DIFF_RULES
from apiglot.model.api import Api, Release, ReleaseChange
from apiglot.model.views.idioms import resolve_idioms
from msgspec.structs import replace

from tests.changes.examples import examples
from tests.sources import build

OWN_SENTENCES = {
    "{label} can now be {revision} instead of {base}": {"The type of {label} changed from {base} to {revision}"},
    "{label} changed from anyOf to oneOf": {"The type of {label} changed from {base} to {revision}"},
    "The inline schema of {label} was renamed": set(),
    "The inline schema of {label} was replaced": {"The schema of {label} changed"},
    "The type of {label} changed from {base} to {revision}": {
        "The fields of {label} are no longer listed",
        "The schema of {label} changed",
    },
    "{label} can no longer be {base}": {"The schema of {label} changed"},
}
"""The sentences of the diff for which the page may have another."""
MADE_UP = re.compile(r"operations\.|ref\(|option\d|\.body\b|\.response\.|(?<![\w/])(get|put|post)/|consumes|produces")


def build_section(api: Api, index=0):
    (page,) = (page for page in build_outline(resolve_idioms(api)).pages if isinstance(page, ChangesPage))
    return page.releases[index]


def list_rows(api: Api, index=0):
    return [row for group in build_section(api, index).kinds for row in group.rows]


def check_agreement(base: Api, revision: Api) -> list[str]:
    """Compare each change with its entry, and return the sentences of the whole page."""
    changes = [change for change in find_changes(base, revision, search=False) if change.level != "hidden"]
    for change in changes:
        if change.replacement or change.rule in WORD_DIFF_RULES:  # These have no sentence of their own.
            continue
        sentence = get_sentence(change).removeprefix("An element of ")
        if change.rule.startswith("security-"):  # The diff names the difference, and the page both requirements.
            sentence = get_rule(change.rule).sentence
        rows = list_rows(record_release(revision, [change], "2", "1"))
        assert {row.sentence.msgid for row in rows} <= {sentence, *OWN_SENTENCES.get(sentence, ())}
        assert change.level not in LEVELS or (rows and all(row.level == LEVELS[change.level] for row in rows))

    section = build_section(record_release(revision, changes, "2", "1"))
    rows = [row for group in section.kinds for row in group.rows]
    assert any(change.level == "error" for change in changes) == any(row.level == LEVELS["error"] for row in rows)
    for row in rows:
        values = dict(row.sentence.values)
        assert "base" not in values or values["base"] != values.get("revision")
    headings = [group.title.text for group in section.kinds if group.title]
    sentences = [str(row.sentence) for row in rows]
    assert not list(filter(MADE_UP.search, headings + sentences))
    return sentences


@pytest.mark.parametrize("rule", sorted(examples()))
def test_the_example_of_each_rule(rule):
    check_agreement(*examples()[rule])


@pytest.mark.parametrize(("rule", "variant"), [(rule, case) for rule in RULES for case in rule.variants])
def test_each_variant_has_the_sentence_of_the_diff(rule, variant):
    record = ReleaseChange(rule=rule.id, variant=variant.id, level="error", label="PUT /a", base="A", revision="B")
    rows = list_rows(Api(releases=(Release(name="2", changes=(record,)),)))

    assert [row.sentence.msgid for row in rows] == ([] if rule.id in WORD_DIFF_RULES else [rule.text(variant.id)])


def load(file: Path) -> Api:
    return build.api(build.document(yaml.safe_load(file.read_text(encoding="utf-8"))))


PAIRS = sorted((Path(__file__).parents[1] / "changes/pairs").glob("rest-*.a.yaml"))


@pytest.mark.slow
@pytest.mark.parametrize("file", PAIRS, ids=lambda file: file.stem)
def test_each_pair_of_rest_documents_in_both_directions(file):
    old, new = load(file), load(file.with_name(file.name.replace(".a.", ".b.")))
    check_agreement(old, new)
    check_agreement(new, old)


def of(**fields):
    return {"type": "object", "properties": fields}


def content(schema):
    return {"description": "OK", "content": {"application/json": {"schema": schema}}}


def returns(schema, name="put"):
    return {"operationId": name, "responses": {"200": content(schema)}}


def takes(schema):
    return {"requestBody": content(schema)}


def sorts(schema, **more):
    return {"parameters": [{"name": "by", "in": "query", "schema": schema, **more}]}


def either(*options):
    return {"oneOf": list(options)}


def needs(name, **fields):
    return of(**{name: TEXT}, **fields) | {"required": [name]}


def import_operations(**operations) -> Api:
    """Return a model with `PUT /name` for each keyword."""
    ok = {"responses": {"204": {"description": "OK"}}}
    paths = {f"/{name}": {"put": ok | operation} for name, operation in operations.items()}
    return build.api(build.document({"openapi": "3.0.3", "info": {"title": "A", "version": "1"}, "paths": paths}))


def record_all(*models: Api) -> Api:
    """Return the last model, with a release for each step."""
    recorded = models[0]
    for number, (old, new) in enumerate(pairwise(models), 2):
        changes = find_changes(old, new, search=False)
        recorded = record_release(replace(new, releases=recorded.releases), changes, str(number), str(number - 1))
    return recorded


TEXT, NUMBER = {"type": "string"}, {"type": "integer"}
ALL = {"type": "string", "enum": ["all"]}
CARD, BANK, WALLET = (needs(title.lower()) | {"title": title} for title in ("Card", "Bank", "Wallet"))
BODY, FIELD = "PUT /a (Request body)", "a (Request body, PUT /a)"
NEW_ID = "The operation id of PUT /a changed from put to set"
CASES = {
    "new ID": (returns(of(a=TEXT)), returns(of(a=TEXT), "set"), [NEW_ID]),
    "new ID and a break": (
        returns(of(a=TEXT)),
        returns(of(b=TEXT), "set"),
        ["The schema of PUT /a (Response 200) changed", NEW_ID],
    ),
    "body removed": (takes(of(a=TEXT)), {}, ["PUT /a no longer takes a body (it was object)"]),
    "body added": ({}, takes(of(a=TEXT)), ["PUT /a takes a body: object"]),
    "field added": (takes(of(b=TEXT)), takes(of(a=of(c=TEXT), b=TEXT)), [f"{FIELD} is new: object"]),
    "fields unlisted": (
        takes(of(a=of(b=TEXT))),
        takes(of(a={"type": "object", "additionalProperties": True})),
        [f"The fields of {FIELD} are no longer listed"],
    ),
    "anyOf to oneOf": (
        *(takes({key: [NUMBER, {"type": "number"}]}) for key in ("anyOf", "oneOf")),
        [f"The type of {BODY} changed from anyOf to oneOf"],
    ),
    "alternative added": (
        *(takes({"oneOf": [NUMBER, {"type": "boolean"}, *more]}) for more in ((), (ALL,))),
        [f'{BODY} can now also be "all"'],
    ),
    "object added": (
        *(takes(either(needs("a"), needs("b"), *more)) for more in ((), (needs("iban"),))),
        [f"{BODY} can now also be object (iban)"],
    ),
    "titled alternative removed": (
        takes(of(a=either(CARD, BANK, WALLET))),
        takes(of(a=either(CARD, BANK))),
        [f"{FIELD} can no longer be Wallet"],
    ),
    "titled alternative replaced": (
        *(takes(of(a=either(CARD, other))) for other in (BANK, WALLET)),
        [f"The type of {FIELD} changed from Card | Bank to Card | Wallet"],
    ),
    "titled scalars": (
        takes(of(b=TEXT)),
        takes(of(a=either(TEXT | {"title": "Name", "maxLength": 9}, NUMBER | {"title": "Id", "minimum": 1}), b=TEXT)),
        [f"{FIELD} is new: string | integer"],
    ),
    "list to string": (
        sorts({"type": "array", "items": TEXT}, explode=False),
        sorts(TEXT),
        ["The type of by (query, PUT /a) changed from string array to string"],
    ),
    "example": (
        *(takes(of(a=TEXT | {"example": text})) for text in "xy"),
        [f'The example of {FIELD} changed from "x" to "y"'],
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_inline_schemas(name):
    *operations, expected = CASES[name]
    models = [import_operations(a=operation) for operation in operations]

    assert check_agreement(*models) == expected
    check_agreement(*reversed(models))


def takes_both(first, second):
    return {"requestBody": {"content": {"application/json": {"schema": first}, "text/xml": {"schema": second}}}}


@pytest.mark.parametrize(
    ("old", "new", "anchor"),
    [
        (takes(of(b=TEXT)), takes(of(a=TEXT, b=TEXT)), "put-a-body-fields-a"),
        (takes(of(a=TEXT, b=TEXT)), takes(of(b=TEXT)), "put-a-body"),
        (takes(of(a=of(b=TEXT))), takes(of(a=of(b=TEXT, c=TEXT))), "put-a-body-fields-a"),
        (returns(of(a=TEXT)), returns(of(a=NUMBER)), "put-a-response-200-body-fields-a"),
        (returns(of(a=TEXT, b=TEXT)), returns(of(b=TEXT)), "put-a-response-200"),
        (takes(either(needs("a"), needs("b"))), takes(either(needs("a"), needs("b", c=TEXT))), "put-a-body"),
        (takes_both(of(a=TEXT), of(a=ALL)), takes_both(of(a=NUMBER), of(a=ALL)), "put-a-body-fields-a"),
    ],
    ids=["field", "removed", "nested", "response", "removed from response", "alternative", "two bodies"],
)
def test_an_entry_about_an_inline_type_leads_to_its_row_under_the_operation(old, new, anchor):
    (row,) = list_rows(record_all(import_operations(a=old), import_operations(a=new)))

    assert ("reference/operations/a.md", anchor) == (row.link.src_uri, row.link.anchor)


def test_the_reworded_field_of_an_inline_type_keeps_its_paragraph_for_translation():
    models = [import_operations(a=takes(of(a=of(b=TEXT | {"description": text})))) for text in ("Old.", "New.")]

    (group,) = build_section(record_all(*models)).kinds
    (change,) = group.changes

    assert ("put-a-body-fields-a", ["New."]) == (change.link.anchor, [block.text for block in change.new_blocks])


@pytest.mark.parametrize(("base", "shown"), [("v1.2", "1.2"), ("v1.1", "v1.1")])
def test_the_base_of_a_release_is_spelled_like_its_heading(base, shown):
    releases = (Release(name="2.0", base=base), Release(name="1.2", base="1.0"))

    assert shown == build_section(Api(releases=releases)).base


@pytest.mark.parametrize("keeps_old_path", [False, True])
def test_an_old_entry_is_not_attached_to_the_endpoint_that_later_got_its_operation_id(keeps_old_path):
    old, new = (takes(of(a=TEXT, **more)) | {"operationId": "order"} for more in ({"coupon": TEXT}, {}))
    kept = {"v1": takes(of(b=TEXT)) | {"operationId": "old"}} if keeps_old_path else {}
    api = record_all(import_operations(v1=old), import_operations(v1=new), import_operations(v2=new, **kept))

    (group,) = build_section(api, 1).kinds
    (row,) = group.rows

    assert (None, "") == (group.title, row.link.src_uri)
    assert "order.body.coupon was removed (it was string)" == str(row.sentence)


@pytest.mark.parametrize(
    ("version", "later", "expected"),
    [
        ("3.0.0-beta", (), "order.body.coupon"),
        ("3.1", (Release(name="3.1", base="v3.0"),), "order.body.coupon"),
        ("3.0", (Release(name="3.0", base="2"),), "coupon (Request body, PUT /orders)"),
        ("2.1-dev", (), "coupon (Request body, PUT /orders)"),
        ("2026.1", (), "coupon (Request body, PUT /orders)"),
    ],
    ids=["not yet recorded", "never recorded", "recorded", "same major version", "a year"],
)
def test_an_old_entry_names_no_path_after_an_unrecorded_major_version(version, later, expected):
    old, new = (takes(of(a=TEXT, **more)) | {"operationId": "order"} for more in ({"coupon": TEXT}, {}))
    api = record_all(import_operations(orders=old), import_operations(orders=new))
    api = replace(api, sources=(replace(api.sources[0], version=version),), releases=later + api.releases)

    (row,) = list_rows(api, -1)

    assert expected == row.link.text
    assert row.link.src_uri


@pytest.mark.parametrize(
    ("position", "expected"),
    [
        (3, ['{field} can now also be "all"', "a (b).c (Request body, PUT /a) is new: string"]),
        (1, ["The schema of {field} changed", "a (alternative 2).c (Request body, PUT /a) is new: string"]),
    ],
    ids=["appended", "inserted"],
)
def test_an_old_entry_does_not_describe_the_alternative_that_later_got_its_number(position, expected):
    second = [NUMBER, needs("b", c=TEXT), ALL]
    third = [*second[:position], needs("z"), *second[position:]]
    models = [import_operations(a=takes(of(a=either(*each)))) for each in ([NUMBER, needs("b")], second, third)]

    sentences = {str(row.sentence) for row in list_rows(record_all(*models), 1)}

    assert {sentence.format(field=FIELD) for sentence in expected} == sentences


def test_an_inline_type_is_no_news_unless_it_breaks_something():
    name = "operations.put.body"
    record = ReleaseChange(rule="definition-added", level="info", type=name, page=name, label="put.body")
    section = build_section(Api(releases=(Release(name="2", changes=(record,)),)))

    assert ((), ((f"release-2-{name}", "release-2"),)) == (section.kinds, section.former_anchors)
    assert list_rows(Api(releases=(Release(name="2", changes=(replace(record, level="error"),)),)))


@pytest.mark.parametrize(
    ("label", "expected"),
    [
        ("M-SEARCH /a", Label("M-SEARCH /a", "")),
        ("POST lamp lit body.a.b", Label("POST lamp lit", "body.a.b", "body", name="a.b")),
        ("query ids[]", Label("", "query ids[]", "query", name="ids[]")),
        ("response 2XX header etag", Label("", "response 2XX header etag", "header", "2XX", "etag")),
        (
            "GET /a response 200 (text/csv)",
            Label("GET /a", "response 200 (text/csv)", "response", "200", "", " (text/csv)"),
        ),
        ("API Home security hub", Label("API Home security hub", "")),
        ("tag pets", Label("", "tag pets")),
    ],
)
def test_the_pieces_of_a_label(label, expected):
    assert parse_label(label) == expected
