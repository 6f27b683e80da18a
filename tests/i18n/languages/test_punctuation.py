"""Lists, labels and summaries follow the punctuation of their language."""

import pytest
from apiglot.i18n.languages.punctuation import find_punctuation
from apiglot.text.sentences import split_sentence, split_sentence_for_msgid, split_sentences
from apiglot.text.translated.punctuation import join_parts
from apiglot.text.translated.summary import split_summary

from tests.i18n.projects import make_project, run


@pytest.mark.parametrize(
    ("locale", "expected"),
    [
        *((locale, "A: b (c, d, e)") for locale in ("en", "uk", "ko", "th", "xx", "zh-Latn")),
        *((locale, "A：b（c、d、e）") for locale in ("ja", "zh", "zh-cn", "zh_TW")),
        *((locale, "A\u00a0: b (c, d, e)") for locale in ("fr", "fr-CA")),
        ("ar", "A: b (c\u060c d\u060c e)"),
    ],
)
def test_a_locale_has_its_own_signs(locale, expected):
    punctuation = find_punctuation(locale)

    assert punctuation.label("A", punctuation.annotate("b", punctuation.join("cde"))) == expected


def test_no_space_is_added_beside_a_full_width_sign():
    assert join_parts(["字段。", "请替换：", "", "`a`", "（b）", "Done.", "Next"]) == "字段。请替换：`a`（b）Done. Next"


@pytest.mark.parametrize(
    ("summary", "rest"),
    [
        ("模式（昏暗或明亮。二选一）。", "立即生效。"),
        ("モードです（暗いか明るいかを選びます。）。", "すぐに適用されます。"),
        ("问候语，例如“你好。请进。”", "它会显示在屏幕上。"),
        ("「こんにちは。どうぞ。」のような挨拶です。", "表示されます。"),
        ("模式（见「甲。乙」。丙）。", "其余。"),
        ("模式（未闭合。", "其余。"),
    ],
)
def test_a_summary_does_not_end_inside_full_width_brackets(summary, rest):
    assert split_sentence(summary + rest) == (summary, rest)
    assert split_summary(summary + rest, "The mode (one. Or two). It applies at once.") == (summary, rest)


def test_closing_brackets_are_no_sentence():
    assert split_sentences("モードです（選びます。）。適用されます。") == [
        "モードです（選びます。）。",
        "適用されます。",
    ]


def test_the_split_into_messages_still_overlooks_full_width_brackets():
    assert split_sentence_for_msgid("模式（甲。乙）。") == ("模式（甲。", "乙）。")


@pytest.mark.slow
def test_pages_exports_and_explain_use_the_signs_of_their_language(tmp_path):
    project = make_project(tmp_path, "en,ja,fr")
    run(project, "generate")
    for name in ("markdown", "hugo"):
        run(project, "generate", "--format", name, "--output", tmp_path / name / "{locale}")

    def read(folder, locale):
        files = [file for file in folder.rglob("*.md") if locale in file.relative_to(folder).parts]
        return "".join(file.read_text(encoding="utf-8") for file in files)

    page = read(project / "docs", "ja")
    assert "`、`" in page
    assert "。 " not in page.replace("。 |", "").replace("。 {", "")
    for text in (read(tmp_path / "markdown", "ja"), read(tmp_path / "hugo", "ja")):
        assert "スコープ：" in text
    for text in (read(tmp_path / "markdown", "fr"), read(tmp_path / "hugo", "fr")):
        assert "Portée\u00a0: " in text
    assert "スコープ：" in run(project, "explain", "Lamp", "--locale", "ja")
