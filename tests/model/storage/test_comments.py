"""Comments survive a rewrite and never change its data."""

import random

import pytest
import yaml
from apiglot.model.storage.comments import copy_comments, find_comments

from tests.model.apis import dump_model, small_api


def test_a_hash_inside_a_scalar_is_not_a_comment():
    text = "a: 'ї # no' # one\r\nb: | # two\r\n  # no\r\n\r\n# three\r\nc: x#no\r\n"

    assert ["# one", "# two", "# three"] == [each.text for each in find_comments(text)]


def test_a_comment_follows_its_entry_or_moves_to_the_parent():
    old = "fields:\n# On b.\n- name: b\n- name: c # On c.\n# End.\n"

    assert "# On c.\nfields:\n- name: a\n# On b.\n- name: b\n# End.\n" == copy_comments(
        old, "fields:\n- name: a\n- name: b\n"
    )


@pytest.mark.parametrize("seed", range(10))
def test_every_comment_survives_wherever_it_is(seed):
    chance = random.Random(seed)
    texts = [text for _, text in dump_model(small_api())]
    lines = chance.choice(texts).splitlines()[1:]
    old = "".join(f"{line} # c{index}.\n" if chance.random() < 0.4 else f"{line}\n" for index, line in enumerate(lines))
    for new in texts:
        result = copy_comments(old, new)

        assert yaml.safe_load(new) == yaml.safe_load(result)
        assert all(each.text in result for each in find_comments(old))
