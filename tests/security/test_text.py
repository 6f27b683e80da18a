"""The site's text is the model's text, white space aside, on the whole API of Kubernetes.

In CI in English; `make fuzz` builds every locale, and the pseudo-locale, in which every text is translated.
"""

from collections.abc import Iterable, Iterator
from html.parser import HTMLParser
from pathlib import Path

import pytest
from apiglot.document.nodes import OperationSection, Page, Section
from apiglot.i18n.translations import Translations
from apiglot.model.api import Api, Definition, Parameter
from apiglot.model.views.boilerplate import trim_field_description, trim_operation_description
from apiglot.text.blocks import Block, EnumTable, iter_texts, map_texts, split_first_sentence
from apiglot.text.description import parse_description
from apiglot.text.inline import plain_text
from apiglot.workspace.state import ProjectState
from msgspec.structs import replace

from tests.document.rendered_text import shown, squeezed
from tests.security.fuzzing import ROUNDS
from tests.support.bracketed_types import make_bracket_remover
from tests.support.real_sites import LOCALES, built
from tests.support.shared_folders import Once

HEADS = frozenset({"h1", "h2", "h3", "dt", "td"})
TOP = ""


class Regions(HTMLParser):
    """What an article says under each anchor, up to the next one; under `TOP` what stands before the first type."""

    def __init__(self, html: str) -> None:
        super().__init__(convert_charrefs=True)
        self.said: dict[str, list[str]] = {TOP: []}
        self.order: list[str] = []
        self.again: dict[str, str] = {}
        """Anchor to anchor, where a text that stands elsewhere is led to."""
        self._at = TOP
        self._skipped = 0
        self._previous_class = ""
        article = html[html.index("<article") : html.rindex("</article>")]
        self.feed(article)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = dict(attrs)
        if attributes.get("class") == "again":
            self.again[self._at] = (attributes["href"] or "").removeprefix("#")
        # "Read more" stands between two paragraphs of a kind's description.
        is_read_more = tag == "summary" and self._previous_class == "more continued-text"
        self._previous_class = attributes.get("class") or ""
        if self._skipped or is_read_more or "headerlink" in self._previous_class:
            self._skipped += 1
        anchor = attributes.get("id") or ""
        if (tag in HEADS - {"h1"} and anchor) or "-response-" in anchor:
            self._at = anchor
            self.order.append(self._at)
            self.said.setdefault(self._at, [])

    def handle_endtag(self, tag: str) -> None:  # noqa: ARG002 - the parser's own name
        self._skipped = max(0, self._skipped - 1)

    def handle_data(self, data: str) -> None:
        if not self._skipped:
            self.said[self._at].append(data)

    def text(self, anchor: str) -> str:
        """The characters under an anchor, without white space."""
        return squeezed("".join(self.said[anchor]))


@pytest.fixture
def project(data: Path, once: Once, site: str) -> Path:
    return built(once, data, site)


class Expected:
    """What the pages of one locale must say, out of the model."""

    def __init__(self, api: Api, translations: Translations) -> None:
        self._translations = translations
        self._remove_brackets = make_bracket_remover(api)
        self.definitions = {definition.name: definition for definition in api.definitions()}
        self.operations = {(operation.method, operation.path): operation for operation in api.operations()}
        self.parameters: dict[str, Parameter] = {parameter.key: parameter for parameter in api.parameters}

    def blocks(self, description: str) -> tuple[Block, ...]:
        """A description in this locale."""
        return map_texts(
            parse_description(description).blocks,
            lambda each: replace(each, text=each.text and self._remove_brackets(self._translations.text(each.text)[0])),
        )

    def pieces(self, blocks: Iterable[Block]) -> Iterator[str]:
        """What must stand together, without white space: the prose as a whole, and each meaning of an enum value."""
        prose = [block for block in blocks if not isinstance(block, EnumTable)]
        yield squeezed("".join(shown(prose)))
        for table in (block for block in blocks if isinstance(block, EnumTable)):
            for value in table.values:
                yield squeezed(value.value)
                yield from (squeezed(plain_text(text)) for text in iter_texts((EnumTable(values=(value,)),)))


def _wrong(expected: Expected, page: Page, regions: Regions) -> Iterator[str]:
    sections: tuple[Section, ...] = getattr(page, "sections", ())
    for number, section in enumerate(sections):
        definition = expected.definitions[section.definition]
        yield from _wrong_section(expected, definition, section, regions, top=number == 0 and bool(page.blocks))
    for operation in getattr(page, "operations", ()):
        yield from _wrong_operation(expected, operation, regions)


def _wrong_section(
    expected: Expected, definition: Definition, section: Section, regions: Regions, *, top: bool
) -> Iterator[str]:
    first, rest = None, expected.blocks(definition.description)
    if top:
        first, rest = split_first_sentence(rest)
    if first and squeezed("".join(shown((first,)))) not in regions.text(TOP):
        yield f"{definition.name}: {first.text[:80]}"
    # The whole description of a page's own type precedes its fields.
    region = TOP if top and section.fields else section.anchor
    # A kind's notice of deprecation stands above its description.
    notices = [block for block in rest if top and getattr(block, "text", "").startswith("Deprecated:")]
    others = [block for block in rest if block not in notices]
    for piece in (*expected.pieces(notices), *expected.pieces(others)):
        if piece not in regions.text(region):
            yield f"{definition.name}: {piece[:80]}"
    fields = {field.name: field for field in definition.fields}
    if [entry.name for entry in section.fields] != list(fields) and {entry.name for entry in section.fields} != set(
        fields
    ):
        yield f"{definition.name}: other fields"
    for entry in section.fields:
        said = regions.text(entry.anchor)
        field = fields[entry.name]
        values = [value.value for value in field.enum if isinstance(value.value, str)]
        for piece in (
            squeezed(field.name),
            *expected.pieces(expected.blocks(trim_field_description(field, definition))),
            *map(squeezed, values),
        ):
            if piece not in said:
                yield f"{definition.name}.{field.name}: {piece[:80]}"


def _find_missing_texts(expected: Expected, blocks: tuple[Block, ...], anchor: str, regions: Regions) -> Iterator[str]:
    """What is said neither under the anchor of a parameter nor where that leads; the first sentence is under each."""
    above = regions.again.get(anchor)
    if above is None:
        yield from (piece for piece in expected.pieces(blocks) if piece not in regions.text(anchor))
        return
    first, _ = split_first_sentence(blocks)
    if not first or squeezed("".join(shown((first,)))) not in regions.text(anchor):
        yield f"the first sentence, at {anchor}"
    if above in regions.again:
        yield f"the whole text, at {above}"
    yield from (piece for piece in expected.pieces(blocks) if piece not in regions.text(above))


def _wrong_operation(expected: Expected, section: OperationSection, regions: Regions) -> Iterator[str]:
    operation = expected.operations[section.method, section.path]
    for piece in expected.pieces(expected.blocks(trim_operation_description(operation))):
        if piece not in regions.text(section.anchor):
            yield f"{operation.id}: {piece[:80]}"
    parameters = {
        (expected.parameters[key].location, expected.parameters[key].name): expected.parameters[key]
        for key in operation.parameters
    }
    for group in section.groups:
        location = group.label.msgid.partition(" ")[0].lower()
        for entry in group.entries if location != "body" else ():
            parameter = parameters.pop((location, entry.name))
            yield from (
                f"{operation.id} {entry.name}: {piece[:80]}"
                for piece in _find_missing_texts(
                    expected, expected.blocks(parameter.description), entry.anchor, regions
                )
            )
    yield from (f"{operation.id}: no {name}" for _, name in parameters)
    # Codes that give the same stand together before it; HTTP's own phrases say nothing more than they.
    said = "".join(regions.text(row.anchor) for row in section.responses)
    for row, response in zip(section.responses, operation.responses, strict=True):
        blocks = () if response.is_reason else expected.blocks(response.description)
        if response.code not in regions.text(row.anchor) or not all(piece in said for piece in expected.pieces(blocks)):
            yield f"{operation.id}: {response.code}"


@pytest.mark.parametrize("locale", ("en",) if ROUNDS == 1 else LOCALES)
@pytest.mark.parametrize(("site", "texts", "repeated"), [("workloads", 1_000, 100), ("whole", 10_000, 1_000)])
@pytest.mark.ci_cases(site=["workloads"])
def test_site_says_what_the_model_says(project: Path, locale: str, texts: int, repeated: int):
    read = ProjectState(project)
    expected = Expected(read.api, read.languages.translations(locale))
    wrong: list[str] = []
    said = again = 0
    for page in read.outline.pages:
        path = project / "site" / locale / page.src_uri.removesuffix(".md").removesuffix("/index") / "index.html"
        regions = Regions(path.read_text(encoding="utf-8"))
        said += len(regions.order)
        again += len(regions.again)
        wrong += _wrong(expected, page, regions)

    assert [] == wrong[:20], len(wrong)
    assert said > texts
    assert again > repeated
