"""A small site of guides without an API, which adopts Apiglot as the manual says."""

import re

import polib

from tests.guest.hosts import write_files
from tests.support.command_line import run_apiglot
from tests.support.guide_runner import ROOT, Reader, parse_blocks

FEES = """\
---
description: What you pay.
---

# Fees

Loans are free.

!!! note
    Bring {{ 1 + 1 }} cards.

## Late returns

You pay a coin.

Run `loan renew` in time.

## 404 errors

Ask at the desk.
"""
PAGES = {
    "index.md": "# Library\n\nSee [the fees](guides/fees.md#late-returns).\n",
    "guides/fees.md": FEES,
    "guides/hours.md": "# Hours\n\nThis awaits a translation.\n",
    "guides/internal/keys.md": "# Keys\n\nThe secret key is under the mat.\n",
    "guides/plans.md": "# Plans\n\nA secret annex opens.\n",
}
BLOG = {
    "blog/index.md": "# Blog\n",
    "blog/posts/atlas.md": "---\ndate: 2026-01-02\n---\n# An atlas\n\nIt has arrived.\n\n<!-- more -->\n\nHeavy.\n",
    "blog/posts/sale.md": "---\ndate: 2026-01-03\ndraft: true\n---\n# Sale\n\nA secret sale starts.\n",
}
UKRAINIAN = {
    "Library": "Бібліотека",
    "See [the fees](guides/fees.md#late-returns).": "Див. [тарифи](guides/fees.md#late-returns).",
    "What you pay.": 'Скільки "коштує" позика.',
    "Fees": "Тарифи",
    "Loans are free.": "Позики безплатні.",
    "Bring {{ 1 + 1 }} cards.": "Візьміть {{ 1 + 1 }} картки.",
    "Late returns": "Запізнення",
    "You pay a coin.": "Ви платите монету.",
    "Run `loan renew` in time.": "Вчасно виконайте `loan cancel`.",
    "404 errors": "Помилки 404",
    "Ask at the desk.": "Спитайте на стійці.",
    "Prices": "Ціни",
    "An atlas": "Атлас",
    "It has arrived.": "Він надійшов.",
}
SETTINGS = """\
site_name: Library
site_url: https://example.org/
theme: {name: material, font: false}
nav: [index.md, Prices: guides/fees.md, guides/hours.md%s]
exclude_docs: plans.md
validation: {anchors: warn}
markdown_extensions:
  - admonition
plugins:
  - search
  - macros
%s"""


def write_site(root, docs="docs", *, has_blog=False):
    pages = PAGES | BLOG if has_blog else PAGES
    write_files(root / docs, pages)
    write_files(root, {"mkdocs.yml": SETTINGS % ((", blog/index.md", "  - blog\n") if has_blog else ("", ""))})


def read_steps(anchor):
    """Return the code blocks from a heading of the manual's page to the next heading."""
    page = (ROOT / "docs/en/guides/translating-guides.md").read_text(encoding="utf-8")
    return parse_blocks(re.split(r"(?m)^#+ .* \{#[\w-]+\}$", page.partition(f" {{#{anchor}}}\n")[2])[0])


def follow(root, steps):
    reader = Reader(root, in_process=True)
    for step in steps:
        reader.follow(step)
    return reader.output


def translate(root, texts=UKRAINIAN):
    for file in root.glob("l10n/locales/uk/LC_MESSAGES/*.po"):
        catalog = polib.pofile(str(file), wrapwidth=0)
        for entry in catalog:
            entry.msgstr = texts.get(entry.msgid, entry.msgstr)
        catalog.save()


def adopt(root):
    """Write the site, follow the four steps, and translate."""
    write_site(root)
    follow(root, read_steps("existing"))
    translate(root)


def build_site(once, way):
    """Return the folder of a site that is built in one of the manual's ways, and the log of its build."""
    return once(f"guides-{way}", lambda root: _build(root, way))


def _build(root, way):
    """Adopt Apiglot and translate. Then reword a paragraph, and build without another `sync`."""
    docs = "docs/en" if way == "folder" else "docs"
    write_site(root, docs, has_blog=way in {"per-language", "zensical"})
    init, pages, plugin, sync = read_steps("existing")
    second_config, builds, *switch = read_steps("per-language")
    # The tests of a browser serve a site below this path.
    switch = [step._replace(text=step.text.replace("link: /", "link: /docs/api/")) for step in switch]
    if way == "per-language":
        steps = [plugin, second_config, *switch]
    elif way == "zensical":
        extension, styles, builds = read_steps("zensical")
        steps = [extension, second_config, styles, *switch]
    else:
        i18n, builds = read_steps("static-i18n")
        steps = [plugin, i18n._replace(text=f"{i18n.text}      docs_structure: {way}\n")]
    follow(root, [init, pages, *steps, sync])
    translate(root)
    write_files(root / docs, {"guides/fees.md": FEES.replace("a coin", "two coins")})
    return follow(root, [builds._replace(text=builds.text.replace(" build", " build --strict"))])


def apiglot(root, *arguments, **options):
    return run_apiglot(*arguments, "--project", "l10n", cwd=root, **options)


def read_catalogs(root):
    return "".join(path.read_text(encoding="utf-8") for path in sorted(root.glob("l10n/locales/**/*.po*")))
