"""With every message translated into another script, no output has a word of the source language but names."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import lxml.html
import markdown
import polib
import pytest
import yaml
from apiglot.writers.pages.plain_markdown import strip_front_matter

from tests.rest.pages import EXTENSIONS
from tests.support.command_line import run_apiglot
from tests.support.outputs import OUTPUTS
from tests.support.small_sources import HENHOUSE, LAMP, write

LINKED_LAMP = LAMP.replace(
    "description: The color of the light.",
    "description: 'The color. More info: https://kubernetes.io/docs/concepts/colors/warm-and-cold-light/#warm-light'",
)
NAMES = {
    *("Lamp", "ObjectMeta", "spec", "apiVersion", "Henhouse", "Hen", "key"),  # From the two APIs.
    *("object", "string", "integer", "number", "apiKey"),  # Types.
    *("GET", "POST", "DELETE", "OK", "Created"),  # HTTP's methods and statuses.
    *("API", "HTTP", "ID", "JSON", "JavaScript", "Markdown", "OpenAPI", "RBAC", "URL", "YAML", "curl"),
    *("English", "EN"),  # The link to that language.
    "top",  # The anchor that a forwarding page lists.
}
NAME_TITLES = {"Page Size", "Response List Hens", "Perch No", "Body Weight", "Home Nest", "Row No"}
"""Pages leave these out. A translated document keeps them, since code generators name things after them."""

CYRILLIC = str.maketrans(
    *(each + each.upper() for each in ("abcdefghijklmnopqrstuvwxyz", "абцдефгхійклмнопщрстувшжиз"))
)
LITERAL = r"`[^`]*`|\{\w+\}|https?://[^\s)]+|204 No Content"
LATIN_WORD = re.compile(r"(?<![\w/.-])[A-Za-z]{2,}(?![\w/]|[.-]\w)")
"""A word that is not part of a path or an identifier such as `page_size`."""
PROSE_KEYS = {"title", "summary", "description", "x-displayName", "markdownDescription"}


def translate_everything(project: Path) -> None:
    """Spell each message that has no translation in Cyrillic. The built-in translations stay."""
    for path in project.glob("locales/uk/LC_MESSAGES/*.po"):
        catalog = polib.pofile(str(path), wrapwidth=0)
        for entry in catalog.untranslated_entries():
            if entry.msgctxt != "URL":
                parts = re.split(f"({LITERAL})", entry.msgid)
                parts[::2] = [part.translate(CYRILLIC) for part in parts[::2]]
                entry.msgstr = "".join(parts)
        catalog.save()


def iter_prose_values(value: Any) -> Iterator[str]:
    children = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for key, child in children:
        if key in PROSE_KEYS and isinstance(child, str):
            yield child
        # Kubernetes' own types have built-in translations, which tests/i18n/built_in covers.
        elif not str(key).startswith("io.k8s."):
            yield from iter_prose_values(child)


def iter_html_texts(html: str) -> Iterator[str]:
    is_code = "|".join(f"ancestor::{tag}" for tag in ("code", "pre", "kbd", "script", "style"))
    yield from lxml.html.fromstring(f"<div>{html}</div>").xpath(f"//text()[not({is_code})] | //@title | //@alt")


def iter_texts(file: Path) -> Iterator[str]:
    """Yield what a reader sees of a file, without its code."""
    if file.suffix == ".html":
        yield from iter_html_texts(file.read_text(encoding="utf-8"))
    elif file.suffix in (".md", ".txt"):
        text = file.read_text(encoding="utf-8")
        body = strip_front_matter(text)
        yield from iter_prose_values(next(yaml.safe_load_all(text.removesuffix(body)), None))
        body = re.sub(r"\{\{[<%].*?[>%]\}\}|--8<--.*|::: .*|(?s:```.*?```)", "", body)  # Directives and code.
        yield from iter_html_texts(markdown.markdown(body, extensions=EXTENSIONS))
    elif file.suffix in (".json", ".yaml"):
        load = json.loads if file.suffix == ".json" else yaml.safe_load
        for text in iter_prose_values(load(file.read_text(encoding="utf-8"))):
            if text not in NAME_TITLES:
                yield from iter_html_texts(markdown.markdown(text))


@pytest.mark.slow
@pytest.mark.parametrize("source", [LINKED_LAMP, HENHOUSE], ids=["kind", "rest"])
@pytest.mark.usefixtures("all_labels")
def test_no_output_has_prose_in_the_source_language(tmp_path, source):
    write(tmp_path, {"api.yaml": source})
    run_apiglot("init", tmp_path, tmp_path / "api.yaml", "--locales", "en,uk")
    translate_everything(tmp_path)
    assert "uk: 100% translated" in run_apiglot("sync", "--project", tmp_path).output
    # The site comes first. Its download is translated without the further messages of a `source` output.
    left = {}
    for output in OUTPUTS:
        if output.format == "source":
            output.configure(tmp_path)
            run_apiglot("update", "--project", tmp_path)
            translate_everything(tmp_path)
        output.produce(tmp_path)
        for file in output.list_files(tmp_path, "uk"):
            for text in iter_texts(file):
                for word in set(LATIN_WORD.findall(re.sub(LITERAL, "", text))) - NAMES:
                    left.setdefault(word, f"{file.relative_to(tmp_path)}: {text.strip()[:100]}")

    assert not left, "\n".join(f"{word}: {place}" for word, place in left.items())
