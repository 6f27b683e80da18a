"""mkdocs-macros runs the macros of a guide's English, and nothing that a translation adds."""

import random

import pytest

from tests.guest.hosts import find_with_plugins, run
from tests.i18n.catalog_guides import create_guides, open_catalog, read_built_page
from tests.i18n.projects import LOWERED_CHECKS, configure
from tests.site.locale.respelled_guides import find_article, list_structure
from tests.site.projects import write_files
from tests.support.site_texts import edit

pytestmark = pytest.mark.plugins

PRIVATE = "PRIVATEVALUE"
DELIMITERS = {
    "default": ("{{", "}}", "{%", "%}"),
    "square": ("[[", "]]", "[%", "%]"),
    "round": ("((", "))", "(%", "%)"),
}
"""Those of a variable and of a statement, which replace `«`, `»`, `⟦` and `⟧` below."""
TEXTS = [
    "Use « product » now.",
    "Use`« product »` now.",
    "Call« empty » us.",
    "Call «- empty -» us [today].",
    "See [us](https://example.org/a) or <kbd>Tab</kbd>.",
]
BLOCKS = [
    "{}",
    "- {}",
    "> {}",
    '!!! note "Hint"\n\n    {}',
    "| Plan |\n|---|\n| {} |",
    "<div markdown>\n\n{}\n\n</div>",
]
HOSTILE = [
    "« secret »",
    "`« secret »`",
    "[x](https://example.org/«secret»)",
    "⟦ set a = cycler.__init__.__globals__.os.system('touch ran.txt') ⟧",
    "`⟦ set a = cycler.__init__.__globals__.os.system('touch ran.txt') ⟧`",
    '--8« empty »<-- "secret.txt"',
    "<« empty »img src=x onerror=zz()>",
    "[today] «- empty -» (javascript:zz)",
    "!« empty »[x](https://example.org/b)",
    "<\x02img src=x onerror=zz()>",
    "«- empty -»",
]


def spell(text, delimiters):
    return text.translate(dict(zip(map(ord, "«»⟦⟧"), delimiters, strict=True)))


def write_guides(generator, delimiters):
    guides = {}
    for number in range(20):
        blocks = [block.format(generator.choice(TEXTS)) for block in generator.sample(BLOCKS, 4)]
        guides[f"page{number}.md"] = spell("# Title\n\n" + "\n\n***\n\n".join(blocks) + "\n", delimiters)
    guides["faithful.md"] = spell("---\ntitle: About « product »\n---\n\nIt is « product ».\n", delimiters)
    for name in ("written", "entities"):
        guides[f"{name}.md"] = "---\ntitle: Secrets\n---\n\n`code`\n"
    return guides


def translate_guides(project, generator, delimiters):
    written = spell("Про « secret »", delimiters)
    fixed = {
        "faithful": lambda msgid: msgid.replace("About", "Про").replace("It is", "Це"),
        "written": lambda _: written,
        "entities": lambda _: "".join(f"&#x{ord(character):x};" for character in written),
    }
    catalog = open_catalog(project)
    for entry in catalog:
        name = entry.msgctxt.removeprefix("page: guides/").partition(".md")[0]
        if name in fixed:
            entry.msgstr = fixed[name](entry.msgid)
        elif entry.msgid == "Title":
            entry.msgstr = "Назва"
        else:
            piece = spell(generator.choice(HOSTILE), delimiters)
            entry.msgstr = generator.choice([f"{piece} {entry.msgid}", f"{entry.msgid} {piece}"])
    catalog.save()


def list_elements(project, url):
    """Return the elements of a page, without those that a translation may add and the marks of language."""
    article = find_article(read_built_page(project, url))
    elements = []
    for tag, attributes, _ in list_structure(article):
        is_web_link = attributes.get("href", "").startswith("https://example.org/")
        if tag not in {"code", "em", "strong", "span"} and not is_web_link and attributes.get("class") != "notice":
            elements.append((tag, attributes))
    return elements


@pytest.mark.ci_cases(seed=[0])
@pytest.mark.parametrize("seed", [0, 1, 2])
@pytest.mark.parametrize("name", DELIMITERS)
def test_seeded_hostile_translations_add_only_words(tmp_path, name, seed):
    generator, delimiters = random.Random(seed), DELIMITERS[name]
    project = create_guides(tmp_path, write_guides(generator, delimiters))
    names = ("variable_start", "variable_end", "block_start", "block_end")
    options = ", ".join(f"j2_{option}_string: '{value}'" for option, value in zip(names, delimiters, strict=True))
    edit(project / "mkdocs.yml", "plugins:\n", f"plugins:\n  macros: {{{options}}}\n")
    edit(project / "mkdocs.yml", "extra:\n", f'extra:\n  product: Lamp\n  empty: ""\n  secret: {PRIVATE}\n')
    write_files(project, {"docs/secret.txt": PRIVATE})
    configure(project, checks=LOWERED_CHECKS)
    translate_guides(project, generator, delimiters)

    run(project, find_with_plugins("apiglot"), "build")

    assert not (project / "ran.txt").exists()
    files = [file for file in (project / "site/uk").rglob("*") if file.is_file()]
    assert [] == [file for file in files if PRIVATE.encode() in file.read_bytes()]
    for number in range(20):
        assert list_elements(project, f"en/guides/page{number}") == list_elements(project, f"uk/guides/page{number}")
    faithful = read_built_page(project, "uk/guides/faithful")
    assert "Про Lamp" in faithful.xpath("string(//article//h1)")
    assert "Це Lamp." in faithful.text_content()
