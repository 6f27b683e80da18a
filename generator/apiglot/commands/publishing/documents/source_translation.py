"""Translate a project's OpenAPI documents and CRDs into one language. Only prose and examples change.

The result maps key paths in each file to new values: `description: The price.` becomes `description: Der Preis.`. A tag
keeps its name, which operations refer to, and gets its translation in `x-displayName`.
"""

import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from msgspec.structs import replace

from apiglot.fragments.theme_strings import DRAFTS_IN_FILE, describe_origin, load_attributions
from apiglot.i18n.catalogs.attribution import Attribution
from apiglot.i18n.extraction.unsegmented import create_unsegmented_key
from apiglot.i18n.po.headers import primary_language
from apiglot.i18n.translations import Localized, Translations
from apiglot.sources.prose.files import Pointer, SourceFile
from apiglot.sources.prose.places import (
    DISPLAY_NAME,
    ProseDocument,
    ProsePlace,
    SourceNode,
    find_heading_scope,
    is_localized_path,
    localize_path,
)
from apiglot.sources.prose.rewriting import apply_edits
from apiglot.sources.schemas.keywords import read_external_docs
from apiglot.text.blocks import iter_texts
from apiglot.text.commonmark import CommonMark, copy_syntax
from apiglot.text.description import parse_description
from apiglot.text.lines import normalize_text
from apiglot.text.sentinels import restore_signs
from apiglot.text.translated.escaping import escape_markup
from apiglot.text.translated.heading_links import HeadingCounterparts, list_headings
from apiglot.text.translated.inserting import Syntax, insert_translations, insert_unsegmented
from apiglot.text.translated.rendered_markup import SourceMarkup
from apiglot.workspace.source_prose import PlacedProse, SourceProse
from apiglot.workspace.state import ProjectState

_CRD_LIMITS = (
    (1_572_864, "etcd stores by default; translate less of it, or install the original CRD"),
    (262_144, "`kubectl apply` can keep in its annotation; use `kubectl apply --server-side`"),
)
"""Sizes of a CRD as JSON, largest first, each with the end of its warning."""


class SourceTranslation:
    """The changes that turn the sources into those of one locale.

    Attributes:
        edits: The new values in each file.
        withheld: The translations that were left out, because their markup cannot be escaped, each with a place.
    """

    def __init__(self, sources: SourceProse, translations: Translations, attributions: Sequence[Attribution]) -> None:
        self.edits: defaultdict[SourceFile, dict[Pointer, Any]] = defaultdict(dict)
        self.withheld: dict[Localized, ProsePlace] = {}
        self._sources = sources
        self._translations = translations
        self._attributions = attributions
        for document in sources.documents:
            self._translate_document(document)

    def _translate_document(self, document: ProseDocument) -> None:
        used: list[Localized] = []
        undeclared_tags: list[dict[str, str]] = []
        texts = self._sources.list_prose(document)
        translated = [self._translate(prose, document.find_syntax(prose.place), used) for prose in texts]
        for prose, text in zip(texts, _relink_headings(texts, translated), strict=True):
            place = prose.place
            # Operations use such a tag, but the document's `tags` lack it.
            is_undeclared_tag = place.owner is document.root and place.key.endswith(DISPLAY_NAME)
            if is_undeclared_tag:
                tag = {"name": place.text}
                if text != place.text:
                    tag[DISPLAY_NAME] = text
                undeclared_tags.append(tag)
            elif text != place.text:
                self.edits[place.file][place.pointer] = text
        used += self._translate_examples(document)
        # All are declared, because renderers put the declared tags before the others.
        if any(DISPLAY_NAME in tag for tag in undeclared_tags):
            self._declare_tags(document, undeclared_tags)
        if notice := self._list_notice_lines(used):
            self._add_notice(document, notice)

    def _translate_examples(self, document: ProseDocument) -> list[Localized]:
        """Add edits for the example strings, and return their translations. They are data, so nothing is escaped."""
        used = []
        examples = self._sources.list_examples(document) if self._translations.has_examples else {}
        for (context, text), place in examples.items():
            translation = self._translations.lookup(text, context)
            if translation.origin:
                self.edits[place.file][place.pointer] = translation.text
                used.append(translation)
        return used

    def _translate(self, prose: PlacedProse, syntax: Syntax, used: list[Localized]) -> str:
        """Return a text in this language. Add its translations to `used`, and those left out to `withheld`."""
        locale, source = self._translations.locale, self._translations.source.locale
        if not self._translations.has_messages:
            return prose.source_text
        if is_localized_path(prose.place, source):
            return localize_path(prose.source_text, source, locale)
        # An unsegmented translation wins over those of the paragraphs.
        context, msgid = create_unsegmented_key(prose.source_text, prose.contexts[0] if prose.contexts else "")
        unsegmented = self._translations.lookup(msgid, context)
        blocks = [self._translations.lookup(text, msgctxt) for msgctxt, text in prose.list_blocks()]
        if not any(block.origin for block in (unsegmented, *blocks)):
            unsegmented = self._find_link_title(prose) or unsegmented
        is_unsegmented = bool(unsegmented.origin)
        if is_unsegmented:
            blocks = [unsegmented]
        # None leaves a block as it is.
        replacements = tuple(block.text if block.text != block.source else None for block in blocks)
        if not any(replacements):
            return prose.source_text

        languages = primary_language(source), primary_language(locale)
        if is_unsegmented:
            insertion = insert_unsegmented(prose.source_text, unsegmented.text, syntax, languages)
        else:
            insertion = insert_translations(prose.source_text, replacements, syntax, languages)
        for index, block in enumerate(blocks):
            if index in insertion.withheld:
                self.withheld.setdefault(block, prose.place)
            elif replacements[index]:
                used.append(block)
        return insertion.text

    def _find_link_title(self, prose: PlacedProse) -> Localized | None:
        """Return the translated description of `externalDocs`, from the pages' message `More info: [text](url)`."""
        link = prose.place.owner
        url = link.value.get("url") if link.trail[-1:] == ("externalDocs",) and isinstance(link.value, dict) else None
        if not isinstance(url, str) or prose.place.key != "description":
            return None
        sentence = read_external_docs({"url": url, "description": prose.source_text})
        for text in iter_texts(parse_description(copy_syntax(prose.source_text, sentence)).blocks):
            translation = self._translations.lookup(text)
            # The URL can be relative, which is no link for `parse_spans`, and a translator can change it.
            before_url, *urls = translation.text.split("](")
            _, _, title = before_url.partition("[")
            if translation.origin and title and len(urls) == 1:
                return replace(translation, text=restore_signs(title))
        return None

    def _declare_tags(self, document: ProseDocument, tags: list[dict[str, str]]) -> None:
        root = document.root
        if "tags" not in root.value:
            self.edits[root.file][*root.pointer, "tags"] = tags
        for child in document.list_children(root):
            declared = document.resolve(child)
            if child.trail == ("tags",) and isinstance(declared.value, list):
                for index, tag in enumerate(tags, len(declared.value)):
                    self.edits[declared.file][*declared.pointer, index] = tag

    def _list_notice_lines(self, used: Sequence[Localized]) -> list[str]:
        if not used:
            return []
        translate = self._translations.ui
        has_built_in = any(text.origin == "built-in" for text in used)
        lines = describe_origin(translate, self._attributions, has_built_in=has_built_in)
        if any(text.state == "draft" for text in used):
            lines.insert(0, translate(DRAFTS_IN_FILE))
        return [" ".join(normalize_text(line).split()) for line in lines]

    def _join_notice_lines(self, lines: Sequence[str], syntax: Syntax) -> str:
        """Join the lines of a notice. Translators can edit them, so only the URLs of the credits may become links."""
        if syntax == "commonmark":
            addresses = " ".join(f"{credit.url} {credit.license_url}" for credit in self._attributions)
            source = SourceMarkup([addresses], languages=(), allows_links=False)
            lines = [escape_markup(line, source, starts_line=True, trusts_code=False) for line in lines]
        return "\n\n".join(lines)

    def _add_notice(self, document: ProseDocument, lines: Sequence[str]) -> None:
        """End the description of the API, or of each version of a kind, with a notice."""
        for node in _iter_top_nodes(document):
            for place in document.list_places(node):
                if place.key == "description":
                    text = self.edits[place.file].get(place.pointer, place.text)
                    notice = self._join_notice_lines(lines, document.find_syntax(place))
                    ending = "\n" if text.endswith("\n") else ""
                    self.edits[place.file][place.pointer] = f"{text.rstrip()}\n\n{notice}{ending}".lstrip("\n")

    def iter_warnings(self) -> Iterator[tuple[SourceFile, str]]:
        """Yield each warning about a withheld translation or an oversized CRD, with its file."""
        for place in self.withheld.values():
            yield place.file, f"a translation of {place.label} is left out, because its markup cannot be escaped"
        yield from self._iter_size_warnings()

    def _iter_size_warnings(self) -> Iterator[tuple[SourceFile, str]]:
        """Yield a warning for each CRD that exceeds a limit of Kubernetes only because of its translation."""
        for document in self._sources.documents:
            root = document.root
            if root.kind != "crd":
                continue
            depth = len(root.pointer)
            edits = self.edits.get(root.file, {})
            # A file can have several CRDs. Rebase this one's edits on a list that has only this CRD.
            crd_edits: dict[Pointer, Any] = {}
            for pointer, text in edits.items():
                if pointer[:depth] == root.pointer:
                    crd_edits[0, *pointer[depth:]] = text
            if not crd_edits:
                continue
            before = _measure_json(root.value)
            after = _measure_json(apply_edits([root.value], crd_edits)[0])
            exceeded = [(limit, advice) for limit, advice in _CRD_LIMITS if before <= limit < after]
            if exceeded:
                limit, advice = exceeded[0]
                name = (root.value.get("metadata") or {}).get("name", "the CRD")
                yield root.file, f"{name} grows to {after:,} bytes, more than the {limit:,} that {advice}"


def _relink_headings(texts: Sequence[PlacedProse], translated: Sequence[str]) -> list[str]:
    """Return the translated texts of a document, with the addresses that its headings now have in their links."""
    headings = HeadingCounterparts()
    for prose, translation in zip(texts, translated, strict=True):
        tag = find_heading_scope(prose.place)
        if tag is None or translation == prose.source_text:
            continue
        old = list_headings(prose.source_text)
        new = list_headings(copy_syntax(prose.source_text, translation))
        # Headings are paired by position, which needs the same number in both texts.
        heading_pairs = zip(old, new, strict=True) if len(old) == len(new) else ()
        headings.add(heading_pairs, tags=(tag, tag))  # A translated tag keeps its name.
    pairs = zip(texts, translated, strict=True)
    return [headings.translate(text) if isinstance(prose.source_text, CommonMark) else text for prose, text in pairs]


def list_possible_notices(project: ProjectState, locale: str) -> list[str]:
    """Return the paragraphs that can end the top description of a translated document."""
    translate = project.languages.translations(locale).ui
    lines = describe_origin(translate, load_attributions(locale, project.root), has_built_in=True)
    return [" ".join(normalize_text(line).split()) for line in (translate(DRAFTS_IN_FILE), *lines)]


def _iter_top_nodes(document: ProseDocument) -> Iterator[SourceNode]:
    """Yield the `info` of an OpenAPI document, or the schema of each version of a CRD."""
    waiting = [document.root]
    while waiting:
        node = waiting.pop(0)
        if node.kind in ("info", "schema"):
            yield document.resolve(node)
        else:
            waiting += [child for child in document.list_children(node) if child.trail[0] in ("info", "spec")]


def _measure_json(value: Any) -> int:
    """Return the size of an object as kubectl sends it. Go writes `<`, `>` and `&` as six-byte escapes."""
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":"))
    return len(text.encode()) + 5 * sum(map(text.count, "<>&"))
