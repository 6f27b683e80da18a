"""A manifest loses its hidden fields, and keeps everything else as its author wrote it."""

import pytest
from apiglot.kubernetes.examples.hidden_fields import ManifestFilter
from apiglot.kubernetes.examples.manifest_yaml import parse_manifest

from tests.kubernetes.cases import INT, OPEN, array, definitions_of, obj, string
from tests.sources.build import api, crd

HEAD = "apiVersion: example.org/v1\nkind: Widget\nmetadata: {name: a}  # any name\n"
PART = obj(debug=string(), size=INT, note=string())
FIELDS = {
    "debug": OPEN,
    "debugUrl": string(),
    "size": INT,
    "note": string(),
    "part": PART,
    "parts": array(PART),
    "named": {"type": "object", "additionalProperties": PART},
}
CASES = {
    "comments": """
        spec:
          # In metres.
          size: 1  # at most 9
    -     # Only for the lab.
    -     debug:  # secret
    -       # secret
    -       url: secret
    -       # secret
          # For people.
          note: 'a # debug'
    """,
    "switched off": """
        spec:
          size: 1
    -     # debug:
    -     #   url: secret
          note: |
            # debug: part of the text
    """,
    "switched off inside": """
        spec:
    -     debug:
    -       url: secret
    -   #    host: secret
    -     #   port: secret
    -
    -       # path: secret

          # For people.
          note: a
    """,
    "item switched off": """
        spec:
    -     debug:
    -     - secret
    -     # - secret
    -     #- secret
          # For people.
          note: a
    """,
    "a word in a manifest without the field": """
        spec:
          # Raise the size to debug slow starts.
          # It is in metres.
          size: 1  # debug builds need more
    """,
    "a path in a manifest without the field": """
        spec:
    -     # Ignored if spec.debug is secret.
          size: 1
    -     # Ignored if `debug` is secret.
          note: a
    """,
    "a word in a manifest with the field": """
        spec:
    -     # Ignored if debug is secret.
          size: 1
    -     debug: secret
    """,
    "only field with comments": """
        spec:
    -     part:
    -       debug:
    -         url: secret
    -         # host: secret
    +     part: {}
          size: 1  # kept
    """,
    "trailing comment": """
        spec:
    -     size: 1  # or debug: secret
    +     size: 1
    """,
    "block scalar": """
        spec:
          part:
    -       debug: |
    -         secret
    -         secret
            size: 1  # kept
    """,
    "first in an item": """
        spec:
          parts:
    -     - debug: secret
    -       size: 1  # kept
    +     - size: 1  # kept
          - size: 2
    -       debug: secret
    """,
    "only field": """
        spec:
    -     part:
    -       debug: secret
    +     part: {}
          size: 1  # kept
    """,
    "only field of an item": """
        spec:
          parts:
    -       - debug: secret
    +       - {}
          size: 1  # kept
    """,
    "flow": """
        spec:
          named:
    -       debug: {size: 1,
    -         debug: secret}  # kept
    +       debug: {size: 1}  # kept
    """,
}


def filter_text(text, fields=("debug",)):
    model = api(crd(FIELDS))
    definitions = definitions_of(model)
    hidden = {f"{name}.{field}" for name in definitions for field in fields}
    return ManifestFilter(definitions, hidden).filter_text(model.resources[0], text)


@pytest.mark.parametrize("name", CASES)
def test_only_the_hidden_field_and_its_comments_are_removed(name):
    lines = CASES[name].strip("\n").splitlines()[:-1]
    written, shown = (HEAD + "".join(f"{line[8:]}\n" for line in lines if line[4:5] != other) for other in "+-")

    assert shown == filter_text(written)


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ("\n  part: &p\n    debug: secret\n    size: 1\n  parts: [*p]", {"part": {"size": 1}, "parts": [{"size": 1}]}),
        ("\n  debug: &p {size: 1, debug: secret}\n  part:\n    <<: *p", {"part": {"size": 1}}),
        ("\n  part:\n    <<: {debug: secret}\n    size: 1", {"part": {"size": 1}}),
    ],
)
def test_aliases_and_merge_keys_do_not_keep_a_hidden_field(spec, expected):
    shown = filter_text(f"{HEAD}spec:{spec}\n")

    assert (expected, False) == (parse_manifest(shown)["spec"], "secret" in shown)


def test_a_name_that_is_no_ordinary_word_is_removed_from_any_comment():
    assert f"{HEAD}spec: {{}}\n" == filter_text(f"{HEAD}spec: {{}}  # see also debugUrl\n", ("debugUrl",))


def test_an_ordinary_word_stays_if_the_manifest_has_only_another_hidden_field():
    shown = f"{HEAD}spec:\n  size: 1  # note the unit\n"

    assert shown == filter_text(f"{shown}  debug: secret\n", ("debug", "note"))


def test_the_copy_that_kubectl_stores_is_removed():
    annotation = """kubectl.kubernetes.io/last-applied-configuration: '{"spec": {"debug": "secret"}}'"""

    shown = filter_text(f"apiVersion: example.org/v1\nkind: Widget\nmetadata:\n  annotations:\n    {annotation}\n")

    assert {"annotations": {}} == parse_manifest(shown)["metadata"]


def test_a_manifest_keeps_its_identity_if_the_standard_fields_are_hidden():
    written = HEAD.replace("name: a", "name: a, labels: {tier: secret}")

    assert HEAD == filter_text(written, ("apiVersion", "kind", "metadata"))
