"""Choose the title of a REST operation: the summary, or else a first sentence, or else the words of its ID.

A summary or a sentence follows the translation of the author's text. The words of an ID are a message of their own,
such as "Hens list" for `hens_list`. Pages and catalogs share this choice, so only a shown title is a message.

An ID can start with the name of a class. For `HensController_list`, an untranslated page shows "List", but the message
stays "Hens controller list". A shorter msgid would change, and lose its translation, whenever another title repeats it.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from apiglot.i18n.extraction.texts import Described, TextPath, TextPlaces
from apiglot.model.api import Api, Operation
from apiglot.model.paths import iter_tag_stems
from apiglot.text.blocks import Block, Item, ListBlock, Paragraph
from apiglot.text.contexts import add_contexts
from apiglot.text.description import parse_description
from apiglot.text.inline import plain_text
from apiglot.text.titles import find_opening_sentence, fits_heading, format_title

ID_TITLE_CONTEXT = "operation title"
"""The msgctxt of the words of an ID. The operation `search` must not share the entry of a label or field "Search"."""
_NUMBER = re.compile(r"\s*(\w+[.)]) ")
"""The list marker in `1. List the trips`."""
_WORD_BREAK = re.compile(r"[\W_]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})")
"""The gap between the words of `list_pets`, `listPets` or `HTTPProxy`. `IDs` stays one word."""
_QUALIFIED_ID = re.compile(r"(?P<prefix>[^\W_]+)[_.-]+(?P<method>.+)")
"""The ID `HensController_findAll` of NestJS, `HenService_ListHens` of grpc-gateway, or `HenController.find`."""
_CLASS_NAME = re.compile(r".+(?:Controller|Service)")
"""`HensController`. In `Service_status`, the word is an ordinary noun."""
_COUNTER = re.compile(r"[vV]?[\d_]+")
"""The end of `DeleteService_1` or `GetService_v2`, which is not the name of a method."""
_DIGEST = re.compile(r"[0-9a-fA-F-]{16,}|[\d\W_]*")
"""An ID without words, as some generators write it: `3f2a9c0d1b7e4a65`, `42`."""
_NOTICE = re.compile(r"\W*(?:caution|deprecated|important|more info|note|warning)\s*(?:[:.!]|\Z)", re.IGNORECASE)
"""The start of a sentence that does not say what an operation does: `Deprecated: use v2.`, or its `externalDocs`."""


class OperationTitle(NamedTuple):
    """A title that an operation can have."""

    text: str
    """The untranslated title as plain text, without `number`."""
    blocks: tuple[Block, ...] = ()
    """The message that it shows. The title `GET /pets` has none."""
    source: str = ""
    """The long summary or the description whose first sentence it is."""
    number: str = ""
    """The `1.` of the summary `1. List the trips`. It precedes every translation."""
    is_from_id: bool = False


def choose_titles(api: Api) -> dict[str, OperationTitle]:
    """Return the title of each REST operation, by its method and path.

    A derived title that repeats on a page gives way to the next candidate. For example, drf-spectacular gives all six
    operations of a view the same description, so they are titled by their IDs.
    """
    operations = [operation for operation in api.standalone_operations if operation.is_rest]
    candidates: dict[str, list[OperationTitle]] = {}
    pages: defaultdict[str, set[str]] = defaultdict(set)
    for operation in operations:
        written = read_summary(operation)
        candidates[operation.request] = [written] if written else list(_derive_titles(operation))
        for stem, _ in iter_tag_stems(operation):
            pages[stem].add(operation.request)
    _drop_repeated(pages.values(), candidates)

    # Titles are shortened only once all are chosen, so that a short one never displaces another's message.
    for operation in operations:
        titles = candidates[operation.request]
        del titles[1:]
        if titles[0].is_from_id and (method := _strip_class_name(operation)):
            titles.insert(0, titles[0]._replace(text=str(_spell_id(method))))
    _drop_repeated(pages.values(), candidates)
    return {request: titles[0] for request, titles in candidates.items()}


def _drop_repeated(pages: Collection[set[str]], candidates: Mapping[str, list[OperationTitle]]) -> None:
    """Remove first candidates until none repeats on a page, or no other is left."""
    # The next candidate can repeat too, also on the page of the operation's other tag.
    while repeated := set(_iter_repeated(pages, candidates)):
        for request in repeated:
            del candidates[request][0]


def _iter_repeated(pages: Iterable[set[str]], candidates: Mapping[str, Sequence[OperationTitle]]) -> Iterator[str]:
    """Yield the requests whose first candidate repeats on some page, and which have a further one."""
    for requests in pages:
        texts = {}
        for request in requests:
            title = candidates[request][0]
            texts[request] = f"{title.number} {title.text}".lstrip().casefold()
        counts = Counter(texts.values())
        for request, text in texts.items():
            if counts[text] > 1 and len(candidates[request]) > 1:
                yield request


def iter_id_titles(api: Api) -> Iterator[Described]:
    """Yield the titles that pages make from the IDs of operations, as texts to translate."""
    titles = choose_titles(api)
    operations = [each for each in api.standalone_operations if each.is_rest and titles[each.request].is_from_id]
    if not operations:
        return
    place = TextPlaces(api).discovery
    for operation in operations:
        path = TextPath(owner=f"operations/{operation.id}", part="title")
        yield Described(_spell_id(operation.id), path, place, f"{operation.request}, heading")


def read_summary(operation: Operation) -> OperationTitle | None:
    """Return the summary as a title, if a heading can show it whole."""
    blocks = parse_description(operation.summary).blocks
    match blocks:
        case [Paragraph(text=text)] if fits_heading(text):
            return OperationTitle(plain_text(text), blocks)
        # The parser reads `1. List the trips` as a list, so its message is `List the trips`.
        case [ListBlock(items=[Item(text=text, context=context, blocks=[])])] if fits_heading(text):
            number = _NUMBER.match(operation.summary)
            paragraph = Paragraph(text=text, context=context)
            return OperationTitle(plain_text(text), (paragraph,), number=number[1] if number else "")
    return None


def _derive_titles(operation: Operation) -> Iterator[OperationTitle]:
    """Yield a first sentence, the words of the ID, and the method and path, as far as an operation has them."""
    for source in (operation.summary, operation.description):
        sentence = find_opening_sentence(parse_description(source).blocks)
        if sentence and not _NOTICE.match(plain_text(sentence.text)):
            yield OperationTitle(format_title(sentence), (sentence,), source)
            break
    # An ID such as `get/pets` is made up by the import for an operation without an `operationId`.
    has_own_id = operation.id != f"{operation.method.lower()}{operation.path}"
    # The path of a webhook is its name already.
    if has_own_id and not operation.webhook and not _DIGEST.fullmatch(operation.id):
        words = _spell_id(operation.id)
        yield OperationTitle(str(words), parse_description(words).blocks, is_from_id=True)
    yield OperationTitle(f"{operation.method} {operation.path}")


def _strip_class_name(operation: Operation) -> str:
    """Return `findAll` for the ID `HensController_findAll`, or for `Hens_findAll` with the tag `hens`; otherwise ""."""
    parts = _QUALIFIED_ID.fullmatch(operation.id)
    if not parts or not operation.id[0].isupper():
        return ""
    prefix, method = parts["prefix"], parts["method"]
    if _COUNTER.fullmatch(method) or _DIGEST.fullmatch(method):
        return ""
    # The class `HenHouses` has the tag `hen-houses` or `Hen houses`.
    is_tag = prefix.casefold() == "".join(filter(str.isalnum, operation.tag)).casefold()
    return method if is_tag or _CLASS_NAME.fullmatch(prefix) else ""


def _spell_id(operation_id: str) -> str:
    """Return `List pets by ID` for `listPetsByID`, with its msgctxt."""
    words = filter(None, _WORD_BREAK.split(operation_id))
    text = " ".join(word.lower() if word.istitle() else word for word in words)
    return add_contexts(text[:1].upper() + text[1:], (ID_TITLE_CONTEXT,))
