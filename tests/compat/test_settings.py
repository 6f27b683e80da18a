"""Renamed settings work under both names."""

import pytest
from apiglot.config import parse_config
from apiglot.errors import ConfigError


@pytest.mark.parametrize(
    ("text", "old", "new"),
    [
        ("KEY: {a.B.c: Pod}", "names", "object_references"),
        ("KEY: [{path: a.B/c, context: lamp}]", "split", "message_contexts"),
        ("locales: [en, {code: uk, KEY: 50}]", "offered_from", "min_coverage"),
    ],
)
def test_both_names_give_the_same_settings(text, old, new):
    assert parse_config(text.replace("KEY", old)) == parse_config(text.replace("KEY", new)) != parse_config("")


def test_a_setting_under_both_names_is_rejected():
    with pytest.raises(ConfigError, match=r"apiglot\.yml:2.*earlier name of `object_references`"):
        parse_config("object_references: {a: Pod}\nnames: {b: Pod}")
