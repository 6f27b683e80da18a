"""The one rule for English plurals."""

import re

import pytest
from apiglot.text.plurals import build_word_pattern, fold_plural, list_plurals, list_singulars

PAIRS = "pod:pods policy:policies key:keys class:classes box:boxes patch:patches cache:caches cookie:cookies"


@pytest.mark.parametrize(("singular", "plural"), [pair.split(":") for pair in PAIRS.split()])
def test_all_functions_agree_on_a_plural(singular, plural):
    assert plural in list_plurals(singular)
    assert singular in list_singulars(plural)
    assert fold_plural(singular) == fold_plural(plural)
    assert re.findall(build_word_pattern(singular), f"{singular}, {plural}") == [singular, plural]


@pytest.mark.parametrize(("word", "other"), [("Planes", "Plan"), ("Notes", "Not"), ("Series", "Sere"), ("s", "")])
def test_an_ending_alone_makes_no_plural(word, other):
    assert other not in list_singulars(word)
