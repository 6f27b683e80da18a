"""The English decides how the links, emphasis and summary of a translation are shown."""

import pytest
from apiglot.text.inline import parse_spans, plain_text
from apiglot.text.translated.link_titles import LinkTitle, iter_link_titles, present_links
from apiglot.text.translated.reading import read_translation
from apiglot.text.translated.summary import split_summary
from apiglot.writers.plain_text import as_typed

URL = "https://example.com/docs/boiling-and-cooling#target-temperature"
TITLE = "boiling and cooling: target temperature"


def present(text, english=f"See {URL} for details.", title="목표 온도"):
    return present_links(text, english, lambda _: (title, ""))


def test_only_a_url_for_further_reading_has_a_title():
    assert list(iter_link_titles(f"See {URL} or [it]({URL}).")) == [(LinkTitle("example.com", TITLE), URL)]
    assert list(iter_link_titles(f"Posts to {URL} or `{URL}`.")) == []


def test_a_url_has_a_title_wherever_the_translation_puts_it():
    translation = f"자세한 내용은 {URL} 문서를 참고한다."

    assert plain_text(present(translation)) == "자세한 내용은 목표 온도 문서를 참고한다."
    assert as_typed(present(translation)) == translation


def test_the_same_page_in_the_language_of_the_reader_has_the_same_title():
    localized = URL.replace("/docs", "/ko/docs")

    (link,) = parse_spans(present(localized))

    assert (link.text, link.href) == ("목표 온도", localized)


def test_a_url_that_is_a_value_in_english_is_shown_in_full():
    assert plain_text(present(f"Надсилає сюди: {URL}", f"Posts to {URL}")) == f"Надсилає сюди: {URL}"


@pytest.mark.parametrize("text", [f"`{URL}`", f"[안내서]({URL})", f"[{URL}]({URL})", f"[안내서](<{URL}>)"])
def test_code_and_the_links_of_the_translator_stay(text):
    assert present(text) == text


def test_a_link_with_its_url_in_angle_brackets_keeps_the_words_of_its_author():
    english = f"Read [the guide](<{URL}>)."

    assert list(iter_link_titles(english)) == []
    assert plain_text(present(f"Читайте [посібник](<{URL}>).", english)) == "Читайте посібник."
    assert "the guide" in as_typed(english)


def test_a_title_does_not_run_into_the_next_sentence():
    shown = present(f"Див. {URL} Чайник гріє.", f"See {URL} The kettle heats.", "Кипіння")

    assert plain_text(shown) == "Див. Кипіння. Чайник гріє."


def test_a_title_cannot_end_its_link_or_the_summary():
    shown = present(f"Див. {URL}", title="Що це? [Огляд]")

    assert plain_text(shown) == "Див. Що це? (Огляд)"
    assert split_summary(shown) == (shown, "")


@pytest.mark.parametrize(
    ("text", "kind", "words"),
    [
        ("**`floor`**는 필수이다.", "strong", "`floor`"),
        ("먼저 _안내서_를 참고한다.", "emphasis", "안내서"),
        ("__참고__는 필수이다.", "strong", "참고"),
        ("*웹 토큰(JWT)*을 보낸다.", "emphasis", "웹 토큰(JWT)"),
        ("まず**「案内」**を読む。", "strong", "「案内」"),
        ("Читайте **«посібник»**.", "strong", "«посібник»"),
    ],
)
def test_emphasis_may_touch_a_particle_or_punctuation(text, kind, words):
    spans = parse_spans(read_translation(text, "The **guide**."))

    assert [(span.kind, span.text) for span in spans if span.kind != "text"] == [(kind, words)]


@pytest.mark.parametrize("text", ["a_b_c와 2*3*4", "`_x_를`", "*.a.io 또는 *.b.io", "імʼя_поля_тут", "__init__를"])
def test_signs_that_are_not_emphasis_stay(text):
    assert parse_spans(read_translation(text, "The **guide** to __init__.")) == parse_spans(text)


@pytest.mark.parametrize(
    ("english", "summary", "rest"),
    [
        (
            "mode is Optional: the bits that set the permissions of new files. Defaults to 0644.",
            "mode는 선택 사항이다. 새 파일의 권한을 설정하는 비트이다.",
            "기본값은 0644이다.",
        ),
        ("The lid, which opens when the water boils.", "Кришка чайника, що сама відкривається. Коли кипить.", ""),
        ("Required. The lid of the kettle, in any colour.", "필수이다.", "주전자의 뚜껑이며 색상은 자유이다."),
        ("Populated by the system. Read-only. See the guide.", "채운다.", "읽기 전용이다. 안내서를 참고한다."),
        ("lidName is the name of the lid. It is short.", "Імʼя кришки.", "Воно коротке."),
    ],
)
def test_the_summary_translates_the_first_english_sentence(english, summary, rest):
    assert split_summary(f"{summary} {rest}".strip(), english) == (summary, rest)
