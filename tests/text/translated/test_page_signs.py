"""The Markdown of a translation, as a plugin gets it. site/locale/test_translated_markup.py has the pages."""

import pytest
from apiglot.text.guides.blocks import find_guide_blocks
from apiglot.text.guides.markup import find_markup_difference
from apiglot.text.guides.rewriting import format_translation


def format_last_block(page: str, translation: str) -> str:
    block = find_guide_blocks(page)[-1]
    assert "" == find_markup_difference(translation, block.msgid)
    return format_translation(translation, block, page)


@pytest.mark.parametrize(
    ("page", "translation"),
    [
        ("See [us](https://a.org/en/{{version}}/).", "Див. [нас](https://a.org/uk/{{version}}/)."),
        ("See [us](https://a.org/en/[[version]]/).", "Див. [нас](https://a.org/uk/[[version]]/)."),
        ('![A map](map.png "Map of {{ city | title }}")', "Мапа {{ city | title }}"),
        ("It is {{{ version }}}, at [us](https://a.org/{{{ v }}}).", "{{{ version }}}, [ми](https://a.org/{{{ v }}})."),
        ("| Use |\n|---|\n| Call /users/{id} now |", "Викличте /users/{id}"),
    ],
)
def test_the_macros_and_paths_of_the_source_stay(page: str, translation: str):
    assert translation == format_last_block(page, translation)


@pytest.mark.parametrize(
    ("page", "translation", "macro"),
    [
        ("*See* [us](us.md).", '[우리](us.md "가*나*다 @@secret@@")', "@@secret@@"),
        ('*See* [us](us.md){title="Us"}.', '[우리](us.md){title="가*나*다 ((secret))"}', "((secret))"),
        ("See [us](https://a.org/[[version]]/).", "[우리](https://a.org/[[version]]/[[secret]])", "[[secret]]"),
        ("It is $(host)/$(port).", "$(host)/$(secret)", "$(secret)"),
    ],
)
def test_a_translation_adds_no_macro(page: str, translation: str, macro: str):
    assert macro not in format_last_block(page, translation)
