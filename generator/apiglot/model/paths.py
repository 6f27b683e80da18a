"""Choose the stem (`storage/csi-driver-v1`) that a page and its model file share.

Stems are safe in URLs and on every file system, unique regardless of letter case, and independent of input order.
"""

import hashlib
import re
import unicodedata
from collections import Counter
from collections.abc import Hashable, Iterable, Iterator, Mapping
from functools import lru_cache

import msgspec

from apiglot.model.api import Api, FormerPage, GroupFolder, Operation, Page, Resource

RESERVED = frozenset({"changes", "core", "definitions", "discovery", "operations", "overlay", "print"})
"""Folder names that have another use in reference/ or model/."""

_MAX_LENGTH = 100
_WORD_BOUNDARY = re.compile(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])")
"""The position between the words of `StorageClass` or `CSIDriver`."""
_LATIN_ACCENT = re.compile(r"(?<=[A-Za-z])[\u0300-\u036f]+")
_TITLE_WORD = re.compile(r"[\w+#]+(?:[-.]+[\w+#]+)*")
"""One word of a tag: `core_v1`, `C++`, `add-ons`."""
_NAME_BOUNDARY = re.compile(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z]{2})(?=[A-Z][a-z]{2})")
"""Splits `PetStore` and `DNSRecords`, but not `VPCs` or `OAuth2`."""
_UNSAFE = re.compile(r"[^a-z0-9._-]|\A[.-]|\.\Z")
"""The character to escape in `a/b`, `.hidden`, `-flag` or `end.`."""
# Windows opens a device for the first ones, whatever their extension; MkDocs takes the last ones for a folder's index.
_SPECIAL_NAME = re.compile(r"(?:con|prn|aux|nul|com[0-9]|lpt[0-9])(?=\.|\Z)|(?:index|readme|print)\Z")


def to_kebab_case(name: str) -> str:
    """Convert a name: `CSIDriver` becomes `csi-driver`."""
    return _WORD_BOUNDARY.sub("-", name).lower()


def safe_segment(text: str) -> str:
    """Escape and shorten a path segment: `..` becomes `~2e~2e`, and `con` becomes `con~`.

    Any character but lowercase letters, digits, `.`, `_` and `-` becomes `~` and its code point in hex.
    """
    segment = _UNSAFE.sub(lambda match: f"~{ord(match[0]):x}", text)
    segment = _escape_special_name(segment)
    return _shorten(segment, original=text) or "~"


def safe_name(name: str) -> str:
    """Make a name of safe characters usable as a file name, keeping its case: `CON` becomes `CON~`."""
    escaped = _escape_special_name(name)
    return _shorten(escaped, original=escaped)


def _escape_special_name(name: str) -> str:
    special = _SPECIAL_NAME.match(name.lower())
    if not special:
        return name
    return f"{name[: special.end()]}~{name[special.end() :]}"


def _shorten(name: str, original: str) -> str:
    """Cut a name that is too long, and keep it unique with a digest of the text that it was made from."""
    if len(name) <= _MAX_LENGTH:
        return name
    suffix = f"~{_digest(original)}"
    return name[: _MAX_LENGTH - len(suffix)] + suffix


def group_slugs(groups: Iterable[str], given: Mapping[str, str] | None = None) -> Mapping[str, str]:
    """Map each API group to its folder. The empty group is always present, as `core`.

    A group keeps the folder that `given` records for it. Otherwise it gets its first label (`storage` for
    `storage.k8s.io`), or its full name if that label is taken or shared.
    """
    names = sorted(set(groups) - {""})
    recorded = {name: folder for name, folder in (given or {}).items() if name in names}
    taken = RESERVED.union(recorded.values())

    labels = {name: name.partition(".")[0].lower() for name in names if name not in recorded}
    label_counts = Counter(labels.values())
    preferred = {}
    for name, label in labels.items():
        is_free = label_counts[label] == 1 and label not in taken
        preferred[name] = safe_segment(label if is_free else name.lower())

    folders = {"": "core"} | recorded
    for name, slug in disambiguate(preferred).items():
        # A bare ~ ends no other slug, so a group that is called `core` cannot meet the empty one.
        folders[name] = f"{slug}~" if slug in taken else slug
    return folders


class Stems:
    """The stem of every page of an API, relative to reference/ and to the model folder."""

    def __init__(self, api: Api) -> None:
        groups = {page.group for page in api.pages() if page.group is not None}
        recorded_folders = {group.name: group.folder for group in api.groups}
        self._groups = group_slugs(groups, recorded_folders)
        preferred_stems = {_identity(page): self._preferred_stem(page) for page in api.pages()}
        self._stems = disambiguate(preferred_stems)

    def groups(self) -> tuple[GroupFolder, ...]:
        """The folder of each group, for the model to record."""
        return tuple(GroupFolder(name=name, folder=folder) for name, folder in sorted(self._groups.items()) if name)

    def pages(self, api: Api) -> Iterator[tuple[str, Page]]:
        """Yield each page with its stem."""
        return ((self.of(page), page) for page in api.pages())

    def group(self, group: str) -> str:
        """The folder of a group: `storage`."""
        return self._groups[group]

    def of(self, page: Page) -> str:
        """Return the stem of a page, such as `storage/csi-driver-v1` or `definitions/quantity`."""
        return self._stems[_identity(page)]

    def _preferred_stem(self, page: Page) -> str:
        """Return the stem that a page gets unless it collides with another."""
        if isinstance(page, Resource):
            name = f"{to_kebab_case(page.kind)}-{page.version.lower()}"
            return f"{self._groups[page.group]}/{safe_segment(name)}"
        if page.slug:
            return f"definitions/{safe_segment(page.slug)}"

        group = "" if page.group is None else self._groups[page.group]
        type_name = page.definitions[0].name.rpartition(".")[2]
        words = filter(None, (group, to_kebab_case(type_name), page.version.lower()))
        return f"definitions/{safe_segment('-'.join(words))}"


def locate_types(api: Api) -> dict[str, str]:
    """Return the stem of the file that defines each type. A view may show the type on a page with another stem."""
    return {definition.name: stem for stem, page in Stems(api).pages(api) for definition in page.definitions}


def _identity(page: Page) -> Hashable:
    """Return the key of a page. Its `repr` goes into the stems of colliding pages, so changing it changes URLs."""
    return (page.group, page.kind, page.version) if isinstance(page, Resource) else page.definitions[0].name


def operation_stem(operation: Operation) -> str:
    """Return the stem of the page of an operation without a kind."""
    return f"operations/{_slugify_tag(operation.tag)}" if operation.tag else "discovery"


def iter_tag_stems(operation: Operation) -> Iterator[tuple[str, str]]:
    """Yield the page stem and the tag for each tag of an operation without a kind. The first page describes it."""
    yield operation_stem(operation), operation.tag
    for tag in operation.tags[1:]:
        yield f"operations/{_slugify_tag(tag)}", tag


def former_operation_stem(operation: Operation) -> str:
    """Return the stem that the page of an operation had up to version 0.2, which treated a tag as an identifier."""
    return f"operations/{safe_segment(to_kebab_case(operation.tag))}" if operation.tag else "discovery"


@lru_cache(maxsize=1024)
def _slugify_tag(tag: str) -> str:
    """Convert a title or a name: `Floating IPs` becomes `floating-ips`, and `PetStore` becomes `pet-store`."""
    # Only Latin letters lose their accents: in other scripts, the result would be a different word.
    decomposed = unicodedata.normalize("NFD", tag)
    without_accents = unicodedata.normalize("NFC", _LATIN_ACCENT.sub("", decomposed))
    without_apostrophes = re.sub(r"['\u2019]", "", without_accents)
    words = _TITLE_WORD.findall(without_apostrophes)
    # In a title of several words, such as `GitHub Apps`, an inner capital starts no new word.
    if len(words) == 1:
        words = _NAME_BOUNDARY.split(words[0])
    return safe_segment("-".join(words).lower() or tag)


def record_urls(api: Api, before: Api) -> Api:
    """Return the model with its group folders recorded, and with the pages of `before` that need a redirect.

    `before` is the model before an import. A stem that it had, or redirected, needs one unless `api` has a page there.
    An internal page keeps a redirect to another type: it is a duplicate, see `sources/nested_definitions.py`.
    """
    stems = Stems(api)
    main_types = [(stem, page.definitions[0]) for stem, page in stems.pages(api)]
    current_stems = {stem for stem, _ in main_types}
    for operation in api.standalone_operations:
        current_stems.update(stem for stem, _ in iter_tag_stems(operation))

    internal = {stem: definition.name for stem, definition in main_types if definition.internal}
    redirects = (*before.former, *api.former)
    duplicates = {page.stem: page for page in redirects if page.stem in internal and internal[page.stem] != page.type}
    current_stems -= duplicates.keys()

    old_pages = _index_published_pages(before) | duplicates
    former = tuple(old_pages[stem] for stem in sorted(old_pages.keys() - current_stems))
    return msgspec.structs.replace(api, groups=stems.groups(), former=former)


def _index_published_pages(api: Api) -> dict[str, FormerPage]:
    """Return the pages and redirects of a model by stem, each with the first type or operation that it shows."""
    pages = {page.stem: page for page in api.former}
    for stem, page in Stems(api).pages(api):
        pages[stem] = FormerPage(stem=stem, type=page.definitions[0].name)
    # In reverse, so that the first operation of each page is written last and wins.
    for operation in reversed(api.standalone_operations):
        for stem, _ in iter_tag_stems(operation):
            pages[stem] = FormerPage(stem=stem, type=operation.request)
    # The page of a tag follows its own operations, if it had any.
    for operation in reversed(api.standalone_operations):
        stem = operation_stem(operation)
        pages[stem] = FormerPage(stem=stem, type=operation.request)
    return pages


def disambiguate[KeyT: Hashable](stems: dict[KeyT, str]) -> Mapping[KeyT, str]:
    """Append a digest of the key to each stem that several keys share. Keys need a stable `repr`."""
    counts = Counter(stems.values())
    unique = dict(stems)
    for key, stem in stems.items():
        if counts[stem] > 1:
            unique[key] = f"{stem}~{_digest(repr(key))}"
    return unique


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode("utf-8", "surrogatepass")).hexdigest()[:8]
