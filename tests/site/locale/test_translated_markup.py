"""What a built guide shows for the markup of a translation, and for the blocks beside it that have none."""

import random

import lxml.html
import pytest
from apiglot import Project

from tests.i18n.catalog_guides import create_guides, open_catalog, read_built_page
from tests.i18n.projects import LOWERED_CHECKS, configure, po_file, run
from tests.site.locale.respelled_guides import find_article, list_structure
from tests.site.projects import write_files
from tests.support.site_texts import edit

pytestmark = pytest.mark.slow

EXTENSIONS = """\
  abbr: {}
  footnotes: {}
  md_in_html: {}
  pymdownx.arithmatex: {generic: true}
  pymdownx.betterem: {smart_enable: all}
  pymdownx.critic: {}
  pymdownx.emoji: {}
  pymdownx.escapeall: {hardbreak: true}
  pymdownx.fancylists: {}
  pymdownx.keys: {}
  pymdownx.magiclink: {}
  pymdownx.mark: {}
  pymdownx.quotes: {callouts: true}
  pymdownx.saneheaders: {}
  pymdownx.tilde: {}
"""
FAITHFUL = {
    "links": ('[Fees](https://a.org/en/ "Our fees") and more.', '[요금](https://a.org/en/ "우리의 요금") 등.'),
    "attributes": ("`a` is [new](#top){#new}, unlike `b`.", "`a`는 [새것](#top){#new}, `b`는 아님."),
    "abbreviation": ("Its <abbr title='Parcel id'>PID</abbr>.", '그 <abbr title="소포 번호">PID</abbr>.'),
    "formula": (r"It is $s = {a \over b} \text{days}$ here.", r"여기서 $s = {a \over b} \text{일}$ 입니다."),
    "critic": ("It is {++now++} ==free== here.", "여기서 {++지금++} ==무료== 입니다."),
    "keys": ("Press ++ctrl+c++ now.", "지금 ++ctrl+c++ 누르세요."),
    "braces": ("Set the name to {name}", "이름을 설정: {name}"),
    "alert": ("> [!WARNING]\n> Send no cash.", "현금 금지."),
    "letters": ("a. Plug it in.\nb. Wait.", "a. 꽂으세요. b. 기다리세요."),
    "numbers": ("> 1) Plug it in.\n> 2) Wait.", "1) 꽂으세요. 2) 기다리세요."),
    "break": ("Plug it in.\\\nWait.", "꽂으세요.\\ - 기다리세요."),
    "issue": ("#123 was fixed.", "#123 고침."),
    "tab": ("1.\tPay the fee.", "요금을 내세요."),
    "emphasis": ("Press **Save** or *Send* now.", "지금 **저장**을, 또는 _보내기_를 누르세요."),
    "quoted": ('Press **"Save"** now.', '지금 **"저장"**을 누르세요.'),
    "included": ("See the [price list] first.", "먼저 [가격표][price list]를 보세요."),
    "capital": ("See the [price list] first.", "먼저 [Price List]를 보세요."),
    "percent": ("It shows CPU (%) and memory (%).", "CPU(%)와 메모리(%)를 표시합니다."),
    "point": ("Take $(x, y)$ from $x^{(i)}$ in $[0, 1]$.", "$[0, 1]$ 안의 $x^{(i)}$ 중 $(x, y)$ 선택."),
    "comma": ('Press ++ctrl+"+"++ or ++cmd+","++.', '++ctrl+"+"++ 또는 ++cmd+","++ 입력.'),
    "email": ("Write to help@a.org: we answer.", "help@a.org(지원팀)으로 쓰세요."),
    "icon": ("Click :gear: (Settings).", ":gear:(설정)을 누르세요."),
    "icon-link": ("See [:gear: Fees][price list].", "[:gear: 요금][price list] 참고."),
    "name": ("**Note:** replace YOUR_API_KEY.", "**참고:** 내_API_키를 바꾸세요."),
}
"""An English block, and a translation with the same markup."""
LITERAL = {
    "range": "1~3일, 2~4일",
    "marks": "a ==b== ++c++ {++d++} $e$ #1 @f",
    "address": "www.a.org, https://a.org, a@b.org",
    "list": "1. 일",
    "letter": "a) 일",
    "heading": "# 일 C#",
    "admonition": "!!! note",
    "definition": "[일]: 무료",
    "attribute": "일 { .wide }",
    "backtick": "일`이 | 삼\\",
}
"""Translations of a plain paragraph, whose signs are all text."""
HOSTILE = {
    "control": ("Call us.", "<\x02script>zz()<\x03/script>"),
    "target": ("Call us.", "[일]\x02(javascript:zz)"),
    "comment": ("<!-- note --> Call us.", "일 `<script>zz()</script>`"),
    "card": ("<div markdown>\n\nCall us.\n\n</div>", "`</div><img src=x onerror=zz()>`"),
    "include": ("Call us.", '-\x02-8\x02<-- "links.md"'),
}
PAGE = """\
Text with `code`.\x20\x20
Second `<i>` line.

- Item

| Plan | Price | Refunds |
|---|---|---|
| Courier | [Terms](#top) | No |

!!! note "Hint"
    ![A map](https://a.org/map.png "Our map")

Term
:   Meaning.

## Heading
"""
PIECES = [*'`*_[](){}<>|#!:"-=+$~ a\\\n\x02', "b ", "1. ", "{ .x }", "{onclick=a}", "==a==", "++a++", "<b ", "``"]
RANDOM = [f"random{number}" for number in range(25)]
TITLE = "제목"


def write_page(text):
    return f"# Title {{ #top }}\n\n{text}\n"


@pytest.fixture(scope="module")
def built(tmp_path_factory):
    pages = {name: english for name, (english, _) in (FAITHFUL | HOSTILE).items()}
    pages |= {f"{name}-english": english for name, (english, _) in FAITHFUL.items()}
    pages |= {f"literal-{name}": "Call us." for name in LITERAL} | dict.fromkeys(RANDOM, PAGE)
    pages["numbered"] = "## 1. Plug it in"
    pages["lost"] = "See the [price list] for the [optional] parts."
    project = tmp_path_factory.mktemp("markup")
    create_guides(project, {f"{name}.md": write_page(text) for name, text in pages.items()}, ("en", "ko"))
    write_files(project, {"includes/links.md": "[price list]: https://a.org/prices\n"})
    edit(project / "mkdocs.yml", "markdown_extensions:\n", f"markdown_extensions:\n{EXTENSIONS}")
    edit(project / "mkdocs.yml", "base_path: [docs]", "base_path: [docs, includes]\n    auto_append: [links.md]")
    configure(project, checks=LOWERED_CHECKS)

    texts = {name: translation for name, (_, translation) in (FAITHFUL | HOSTILE).items()}
    texts |= {f"literal-{name}": text for name, text in LITERAL.items()} | {"lost": "[선택] 부품의 [가격표]."}
    generator = random.Random(1)
    catalog = open_catalog(project, "ko")
    for entry in catalog:
        name = entry.msgctxt.removeprefix("page: guides/").partition(".md")[0]
        if entry.msgid == "Title":
            entry.msgstr = TITLE
        elif name in RANDOM:
            entry.msgstr = "".join(generator.choices(PIECES, k=generator.randint(1, 6)))
        else:
            entry.msgstr = texts.get(name, "")
    catalog.save()
    Project.load(project).build(strict=True)
    return project


def read_article(project, name, locale="ko"):
    """Return a page's content without its heading, its notice and the marks of language."""
    article = find_article(read_built_page(project, f"{locale}/guides/{name}"))
    for extra in article.xpath("h1 | *[@class='notice']"):
        extra.drop_tree()
    for mark in article.xpath(".//span[@lang]"):
        mark.drop_tag()
    return article


def read_words(element):
    return " ".join(element.text_content().split())


def read_copy(project, name):
    return (project / f"site/ko/guides/{name}/index.md").read_text("utf-8")


@pytest.mark.parametrize("name", FAITHFUL)
def test_a_faithful_translation_has_the_elements_of_the_english(built, name):
    english, translated = read_article(built, name, "en"), read_article(built, name)

    assert list_structure(english) == list_structure(translated)
    assert read_words(english) != read_words(translated)
    assert read_words(english).count("\\") == read_words(translated).count("\\")


@pytest.mark.parametrize("name", FAITHFUL)
def test_an_untranslated_block_is_rendered_as_in_english(built, name):
    english, borrowed = (read_article(built, f"{name}-english", locale) for locale in ("en", "ko"))

    assert list_structure(english) == list_structure(borrowed)
    assert read_words(english) == read_words(borrowed)


def test_the_number_of_an_untranslated_heading_has_its_language(built):
    page = read_built_page(built, "ko/guides/numbered")

    assert "1. Plug it in" == page.xpath("string(//h2/span[@lang='en'])")


@pytest.mark.parametrize("name", LITERAL)
def test_signs_that_the_english_lacks_are_text(built, name):
    article = read_article(built, f"literal-{name}")

    assert [("p", {}, "")] == list_structure(article)
    assert LITERAL[name] == read_words(article)


@pytest.mark.parametrize("name", HOSTILE)
def test_a_translation_adds_no_script_link_or_include(built, name):
    article = read_article(built, name)

    assert {element.tag for element in article.iterdescendants("*")} <= {"div", "p", "code"}
    assert "<script" not in read_copy(built, name)
    assert "<img" not in read_copy(built, name)
    assert "](javascript" not in read_copy(built, name)


def test_no_random_translation_changes_the_structure_of_a_page(built):
    def list_elements(name, locale):
        elements = list_structure(read_article(built, name, locale))
        return [element for element in elements if element[0] not in {"em", "strong", "code"} or element[1]]

    for name in RANDOM:
        assert list_elements(name, "en") == list_elements(name, "ko"), read_copy(built, name)


def test_the_copy_has_stars_where_commonmark_reads_them(built):
    assert "지금 **저장**을, 또는 *보내기*를 누르세요." in read_copy(built, "emphasis")
    assert '지금 <strong>"저장"</strong>을 누르세요.' in read_copy(built, "quoted")


def test_only_a_lost_link_of_an_included_file_gets_a_warning(built):
    report = run(built, "check", "--only", "catalogs", "--verbose")

    assert 1 == report.count("is missing; write it as")
    assert "the link [price list] is missing; write it as [your words][price list]" in report


def test_the_reference_has_emphasis_before_a_particle_with_betterem(tmp_path):
    Project.create(tmp_path, locales=("en", "ko"))
    operation = "{summary: A, description: Press **Save** now., method: GET, path: /a, responses: [{code: 204}]}"
    write_files(tmp_path, {"model/discovery.yaml": f"operations: [{operation}]\n", "docs/ko/own.md": "가*나*다\n"})
    edit(tmp_path / "mkdocs.yml", "markdown_extensions:\n", f"markdown_extensions:\n{EXTENSIONS}")
    run(tmp_path, "sync")
    (file,) = (file for file in po_file(tmp_path, "ko").parent.iterdir() if "Press **Save**" in file.read_text("utf-8"))
    edit(file, 'now."\nmsgstr ""', 'now."\nmsgstr "지금 **저장**을 누르세요."')
    run(tmp_path, "build", "--locale", "ko")

    pages = [lxml.html.parse(page) for page in (tmp_path / "site/ko/reference").rglob("index.html")]
    assert any(page.xpath("//p[strong='저장']") for page in pages)
    assert "가*나*다" in read_words(read_built_page(tmp_path, "ko/own"))
