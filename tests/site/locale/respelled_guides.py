"""Respell every message of some guides in Cyrillic, and compare the built pages with the English ones.

Nothing here uses Apiglot's own rules for what is prose, so a block that it misses shows as Latin letters.
"""

import random
import re

from apiglot.text.guides.msgids import is_name

from tests.i18n.catalog_guides import open_catalog

EXTENSIONS = """\
  abbr: {}
  footnotes: {}
  md_in_html: {}
  pymdownx.blocks.admonition: {}
  pymdownx.caret: {}
  pymdownx.emoji: {}
  pymdownx.inlinehilite: {}
  pymdownx.keys: {}
  pymdownx.mark: {}
  pymdownx.tabbed: {alternate_style: true}
  pymdownx.tasklist: {custom_checkbox: true}
  pymdownx.tilde: {}
"""
"""Material's usual ones, besides those of a new project."""

_LATIN = "abcdefghijklmnopqrstuvwxyz"
_CYRILLIC = "абцдєфгхіжклмнопщрстувшчйз"
_RESPELLING = str.maketrans(_LATIN + _LATIN.upper(), _CYRILLIC + _CYRILLIC.upper())
_MARKUP_OR_WORD = re.compile(
    r"(`+).+?\1|\]\((?:[^()]|\([^()]*\))*\)|\[\^[^\]]*\]|\[[^\[\]]*\]\[\]|\]\[[^\]]*\]|<[^<>]*>|\{[^{}]*\}+|&#?\w+;"
    r"|:[a-z_-]+:|\+\+\S+\+\+|\w+://\S+|(?P<word>[A-Za-z]+)"
)
_NOT_PROSE = "self::code or self::kbd or self::script or self::style or self::svg or contains(@class, 'highlight')"
_WORDED_ATTRIBUTES = {"alt", "title"}


def respell_catalog(project) -> int:
    """Translate every entry, and return their number."""
    catalog = open_catalog(project)
    for entry in catalog:
        entry.msgstr = _MARKUP_OR_WORD.sub(_respell, entry.msgid)
    catalog.save()
    return len(catalog)


def _respell(match):
    return match[0].translate(_RESPELLING) if match["word"] else match[0]


def find_article(page):
    """Return a page's content, without the theme's links below it."""
    (article,) = page.xpath("//article")
    for links in article.xpath("*[a[@href='index.md']]"):
        links.drop_tree()
    return article


def list_structure(article) -> list[object]:
    """Return each element with its attributes, and the text of code."""
    elements = []
    for element in article.iterdescendants("*"):
        attributes = {name: value for name, value in element.items() if name not in _WORDED_ATTRIBUTES}
        # Two spaces are one in a msgid, as they are in a browser.
        code = element.text_content() if element.tag == "pre" else " ".join(element.text_content().split())
        elements.append((element.tag, attributes, code if element.tag in {"code", "pre"} else ""))
    return elements


def list_latin_prose(article) -> list[str]:
    texts = [*article.xpath(f".//text()[not(ancestor::*[{_NOT_PROSE}])]"), *article.xpath(".//img[not(@class)]/@alt")]
    latin = [text.strip() for text in texts if re.search("[A-Za-z]", re.sub(r"\w+://\S+", "", text))]
    return [text for text in latin if not is_name(text)]


_WORDS = ("parcel", "courier", "label", "locker", "fee", "route", "weight", "is", "the", "needs", "each", "no")
_INLINE = (
    "**{}**", "*{}*", "`{}`", "=={}==", "~~{}~~", "^^{}^^", "[{}](https://example.org/a_(b))", "[{}](page0.md#top)",
    "[{}][site]", "[{}](https://example.org/){{ target=_blank }}", "<b>{}</b>", "{} ++ctrl+c++", "{} :smile:",
    "{} <!-- a note -->", "{} &amp;", "![{}](https://example.org/a.png)", "`{} | b`", "{} #1",
)  # fmt: skip


def generate_page(seed: int) -> str:
    """Return a page of nested blocks. Its few words make texts and headings repeat, also inside code."""
    generator = random.Random(seed)

    def write_text() -> str:
        words = generator.choices(_WORDS, k=generator.randint(1, 3))
        if generator.random() < 0.5:
            words.append(generator.choice(_INLINE).format(generator.choice(_WORDS)))
        return " ".join(words)

    def write_plain() -> str:
        return generator.choice(_WORDS)

    def indent(text: str, prefix: str = "    ") -> str:
        return "\n".join(prefix + line for line in text.split("\n"))

    def write_block(depth: int) -> str:
        def write_inner() -> str:
            return f"{write_text()}\n\n{write_block(depth + 1)}"

        leaves = [
            lambda: f"{write_text()}\n{write_text()}",
            lambda: f"{write_text()}  \n{write_text()}",
            lambda: f"{write_text()}\n{{ .wide }}",
            lambda: f"- [x] {write_text()}\n- [ ] {write_text()}",
            lambda: f"| {write_plain()} | {write_plain()} |\n|---|--:|\n| {write_text()} | {write_text()} |",
            lambda: f"```text\n{write_plain()}\n\n!!! note\n```",
            lambda: f"![{write_plain()}](https://example.org/b.png){{ width=9 }}",
            lambda: f"> {write_text()}\n> {write_text()}",
        ]
        containers = [
            lambda: f"1. {write_text()}\n\n{indent(write_inner())}",
            lambda: f"!!! note\n\n{indent(write_inner())}",
            lambda: f'??? tip "{write_plain()}"\n\n{indent(write_inner())}',
            lambda: f'=== "{write_plain()}"\n\n{indent(write_inner())}',
            lambda: f"{write_plain()}\n:   {write_text()}",
        ]
        top_level = [
            lambda: f"## {write_text()}",
            lambda: f"### `{write_plain()}`",
            lambda: f"### {write_plain()} {{ .wide }}",
            lambda: f"{write_plain()}\n---",
            lambda: f"/// warning | {write_plain()}\n{write_text()}\n///",
            lambda: f'<div class="grid" markdown>\n\n{write_text()}\n\n</div>',
            lambda: f"<!-- {write_plain()} -->",
        ]
        choices = leaves + (containers if depth < 2 else []) + (top_level if depth == 0 else [])
        return generator.choice(choices)()

    blocks = [write_block(0) for _ in range(25)]
    ending = f"{write_text()}[^note]\n\n[^note]: {write_text()}\n\n[site]: https://example.org/"
    return "\n\n".join((f"# {write_plain()} {{ #top }}", *blocks, ending)) + "\n"
