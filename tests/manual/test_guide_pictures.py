"""The committed pictures are those that the documents show, and the labels in them are true."""

import re
from pathlib import Path

import lxml.html
import pytest
from markdown import markdown

from tests.support.guide_pictures import SIZE_LIMIT, list_shown_pictures
from tests.support.guide_runner import ROOT, Reader
from tools.pictures.labels import ENTRY, FIELD, LABELS, Label
from tools.pictures.sites import LAMP

EXTENSIONS = ["attr_list", "def_list", "pymdownx.details", "pymdownx.superfences"]
MARK = re.compile(r"⟦/?[\w.]+⟧")


@pytest.mark.maintainer
def test_the_documents_show_exactly_the_committed_pictures():
    committed = {path.resolve() for path in (*ROOT.glob("docs/*.png"), *ROOT.glob("docs/*/guides/images/*"))}

    assert committed == {picture.path for picture in list_shown_pictures()}
    assert [] == [path for path in committed if path.stat().st_size > SIZE_LIMIT]


@pytest.mark.maintainer
def test_each_picture_has_alt_text():
    assert [] == [picture.path for picture in list_shown_pictures() if not picture.alt_text]


def test_the_alt_text_of_the_labelled_field_has_every_label():
    (picture,) = (picture for picture in list_shown_pictures() if picture.path.stem == "field-templates")

    assert [] == [label.text for label in LABELS if label.text not in picture.alt_text]


def mark_calls(template: str) -> str:
    """Make a template print the output of each labelled call between two marks: `⟦md.type⟧…⟦/md.type⟧`."""
    for label in LABELS:
        expression = rf"\{{\{{ ({re.escape(label.call)}\(.*?) \}}\}}"
        template = re.sub(expression, rf"{{{{ '⟦{label.call}⟧' ~ (\1) ~ '⟦/{label.call}⟧' }}}}", template)
    return template


@pytest.fixture(scope="module")
def marked_field(tmp_path_factory: pytest.TempPathFactory) -> str:
    """The Markdown of the labelled field, printed by copies of the built-in templates that mark their calls."""
    project = tmp_path_factory.mktemp("lamps")
    reader = Reader(project, in_process=True)
    reader.run(f"apiglot init . '{LAMP}' --locales en")
    (project / "templates/parts").mkdir(parents=True)
    for name in ("type", "entry", "term", "facts"):
        path = Path(f"templates/parts/{name}.md.j2")
        (project / path).write_text(mark_calls((ROOT / path).read_text("utf-8")), "utf-8")
    reader.run("apiglot generate")

    page = (project / "docs/en/reference/light/lamp-v1.md").read_text("utf-8")
    (field,) = (entry for entry in re.findall(r"(?s)⟦entry⟧.*?⟦/entry⟧", page) if f"{{#{FIELD}}}" in entry)
    return field


def list_words(marked_markdown: str, xpath: str = "/*") -> list[str]:
    """Return the words that a reader sees in some elements of a piece of Markdown."""
    html = markdown(MARK.sub("", marked_markdown), extensions=EXTENSIONS)
    elements = lxml.html.document_fromstring(html).xpath(xpath)
    return " ".join(element.text_content() for element in elements).split()


@pytest.mark.parametrize("label", LABELS, ids=lambda label: label.call)
def test_a_label_names_the_call_that_prints_its_part(marked_field: str, label: Label):
    _, _, from_start = marked_field.partition(f"⟦{label.call}⟧")
    output, _, _ = from_start.partition(f"⟦/{label.call}⟧")
    if label != ENTRY:
        output = output.replace("\n    ", "\n")  # Undo the indentation of the definition.

    printed = list_words(output)

    assert printed
    assert printed == list_words(marked_field, label.xpath)


@pytest.mark.parametrize("label", [label for label in LABELS if label.is_macro], ids=lambda label: label.call)
def test_a_label_names_the_file_that_defines_its_macro(label: Label):
    assert f"{{% macro {label.call}(" in (ROOT / "templates" / label.text).read_text("utf-8")
