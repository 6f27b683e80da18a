"""A built site says what its translators wrote, and `check` agrees with it."""

from urllib.parse import unquote

import lxml.html
import pytest

from tests.i18n.projects import configure, edit_entry, make_project, run

pytestmark = pytest.mark.slow

DESCRIPTIONS = {
    "guests": 'The value "*" admits everyone. Note that "*" does _not_ admit dogs.',
    "colour": "The colour of the light. More info: https://example.com/docs/light#colour-temperature",
    "unit": "The unit of brightness. See https://en.wikipedia.org/wiki/Lumen_(unit) for details.",
    "purge": "**Warning:** deleting a Lamp deletes its timers. This **cannot be undone.** For tests *only*.",
}
TRANSLATIONS = {
    "uk": {"guests": 'Значення "*" впускає всіх. Зауважте, що "*" _не_ впускає собак.'},
    "ko": {
        "colour": "빛의 색이다. 자세한 정보: https://example.com/ko/docs/light#색-온도",
        "unit": "밝기 단위이다. 자세한 내용은 https://ko.wikipedia.org/wiki/루멘 문서를 참고한다.",
    },
    "ja": {
        "purge": "**警告：**Lampを削除すると、タイマーも削除されます。この操作は**元に戻せません。**テスト*専用*です。"
    },
}


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    project = make_project(tmp_path_factory.mktemp("shown"), "en,uk,ko,ja", DESCRIPTIONS)
    for locale, translations in TRANSLATIONS.items():
        for field, translation in translations.items():
            edit_entry(project, locale, DESCRIPTIONS[field], msgstr=translation)
    run(project, "build")
    return project


def read_page(project, locale):
    file = project / "site" / locale / "reference/light/lamp-v1/index.html"
    return lxml.html.parse(file, lxml.html.HTMLParser(encoding="utf-8")).getroot()


def read_summaries(page):
    return [summary.text_content() for summary in page.xpath('//span[@class="says"]')]


def test_a_wildcard_stays_on_the_page_in_the_tree_and_in_explain(project):
    page = read_page(project, "uk")
    whole = 'Значення "*" впускає всіх. Зауважте, що "*" не впускає собак.'

    assert whole in [paragraph.text_content() for paragraph in page.xpath("//dd | //dd/p")]
    assert 'Значення "*" впускає всіх.' in read_summaries(page)
    assert whole in run(project, "explain", "lamp.spec.guests", "--locale", "uk")


def test_a_link_keeps_its_korean_letters(project):
    urls = map(unquote, read_page(project, "ko").xpath("//dd//a/@href"))

    assert {"https://ko.wikipedia.org/wiki/루멘", "https://example.com/ko/docs/light#색-온도"} <= set(urls)


def test_bold_ends_in_full_width_punctuation_before_a_latin_name(project):
    page = read_page(project, "ja")

    assert page.xpath('//dd//strong[contains(., "：") or contains(., "。")]/text()') == ["警告：", "元に戻せません。"]
    assert "警告：Lampを削除すると、タイマーも削除されます。" in read_summaries(page)


def test_check_finds_no_raw_markup_in_them(project):
    assert "markup-raw" not in run(project, "check", "--only", "catalogs")


def test_a_page_in_a_folder_that_only_ends_in_partials_is_checked(tmp_path):
    project = make_project(tmp_path, "en,uk")
    configure(project, checks={"house_style": True})
    for folder in ("html_partials", "_partials"):
        (project / "docs/uk" / folder).mkdir(exist_ok=True)
        (project / "docs/uk" / folder / "intro.md").write_text("Це лaмпа.\n", encoding="utf-8")  # A Latin "a".

    report = run(project, "check", "--only", "catalogs", "--verbose")

    assert "html_partials/intro.md" in report
    assert "uk/_partials/intro.md" not in report
