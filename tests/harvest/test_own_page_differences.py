"""Whatever only a translated file has keeps it from being called whole."""

import pytest
from apiglot.harvest.guides.differences import describe_mismatch, find_drift, has_displaced_blocks

from tests.harvest.own_pages import split


@pytest.mark.parametrize(
    ("original", "translation", "label", "why"),
    [
        ("Pay.\n\n```sh\n# Pay\n```\n", "Спла\nтіть.\n\n```sh\n# Плата\n```\n", "line 5", "not taken: “# Плата”"),
        ("Pay.\n\n```yaml\n  a: 1\n```\n", "Сплатіть.\n\n```yaml\na: 1\n```\n", "line 4", "not taken: “a: 1”"),
        ("Pay.\n\n```\npay --now\n```\n", "Сплатіть.\n\n```\npay -now\n```\n", "line 4", "not taken: “pay -now”"),
        ("Pay.\n\n```\n| a | b |\n```\n", "Сплатіть.\n\n```\n|a|b|\n```\n", "line 4", "not taken: “|a|b|”"),
        ("Pay.\n\n```\n* a\n```\n", "Сплатіть.\n\n```\n- a\n```\n", "line 4", "not taken: “- a”"),
        ("Pay.\n\n    * a\n", "Сплатіть.\n\n    - a\n", "line 3", "not taken: “- a”"),
        ("Pay.\n\n<div>Now</div>\n", "Сплатіть.\n\n<div>Зараз</div>\n", "line 3", "not taken: “<div>Зараз</div>”"),
        ("Pay.\n\n<hr>\n", "Сплатіть.\n", "the original's line 3", "the file lacks “<hr>”"),
        ("Pay now.\n", "Сплатіть <!-- ask --> зараз.\n", "line 1", "not taken: “…<!-- ask -->”"),
        ("![A map](map.png)\n", "![Мапа](map-uk.png)\n", "line 1", "not taken: “![…](map-uk.png)”"),
        ("# Fees\n", "# Тарифи { #taryfy }\n", "line 1", "the anchor #taryfy would become that of the original"),
        ("Pay.\n", "---\ntitle: Ціни\n---\nТак.\n", "line 2", "not taken: the original has no `title` to translate"),
        ("Pay.\n", "---\nredirect_from: [a.md]\n---\nСплатіть.\n", "front matter", "not taken: `redirect_from`"),
        ("---\ntags: [Money]\n---\nPay.\n", "Сплатіть.\n", "front matter", "the file lacks the original's `tags`"),
    ],
)  # fmt: skip
def test_a_difference_outside_prose_is_named(original, translation, label, why):
    assert [(drift.label, drift.why) for drift in find_drift(split(original), split(translation))] == [(label, why)]


@pytest.mark.parametrize(
    ("original", "translation"),
    [
        ("- Pay.\n- Go.\n", "* Сплатіть.\r\n* Ідіть.  \r\n"),
        ("1. Pay.\n2. Go.\n", "1. Сплатіть.\n1. Ідіть.\n"),
        ("| Size |\n|--:|\n| 1 |\n", "| Розмір |\n| -----: |\n|      1 |\n"),
        ("# Fees\n\n## Refunds {#back}\n", "# Тарифи {#fees}\n\n## Повернення\n"),
        ("!!! note\n    Pay.\n", '!!! note "Примітка"\n\n    Спла\n    тіть.\n'),
        ("Use `<!-- a -->`.\n", "Пишіть `<!-- a -->`.\n"),
        ("# Fees\n\n## Refunds\n\n## 2026\n", "Тарифи\n======\n\nПовернення\n---\n\n2026\n----\n"),
        ("## Refunds\n", "##Повернення ##\n"),
        ("| Size | 2 |\n|--|--|\n| 1 | 2 |\n| Big | 3 |\n", "Розмір | 2\n--- | ---\n1 | 2\nВелика | 3\n"),
        ("Pay.\n\n```sh\npay\n```\n", "Сплатіть.\n\n~~~~ sh\npay\n~~~~\n"),
        ("- Pay.\n- Go.\n- 5\n", "+\tСплатіть.\n\n+\tІдіть.\n\n+\t5\n"),
        ("Pay.\n\n---\n\n> Go.\n>\n> Stay.\n", "Сплатіть.\n\n* * *\n\n> Ідіть.\n\n> Стійте.\n"),
    ],
)
def test_layout_is_no_difference(original, translation):
    assert not describe_mismatch(split(original), split(translation))
    assert not list(find_drift(split(original), split(translation)))


@pytest.mark.parametrize(
    ("original", "translation", "is_displaced"),
    [
        ("| A | B |\n|-|-|\n| Yes | |\n", "| А | Б |\n|-|-|\n| | Так |\n", True),
        ("# Fees\n", "Тарифи\n---\n", True),
        ("Pay.\n\n```\npay\n```\n\nGo.\n", "Сплатіть.\n\nІдіть.\n\n```\npay\n```\n", True),
        ("Pay.\n\n```\npay\n```\n\nGo.\n", "Сплатіть.\n\n```\nплата\n```\n\nІдіть.\n", False),
    ],
)
def test_blocks_of_the_same_kinds_can_be_at_other_places(original, translation, is_displaced):
    assert has_displaced_blocks(split(original), split(translation)) == is_displaced
