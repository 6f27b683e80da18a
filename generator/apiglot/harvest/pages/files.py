"""Read translated pages, and the source pages that they were translated from, from disk."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from charset_normalizer import from_bytes
from msgspec.structs import replace

from apiglot.errors import ConfigError
from apiglot.files.ownership import is_generated_page
from apiglot.files.ownership.file_lists import FileLists
from apiglot.harvest.api_index import ApiIndex, PageText
from apiglot.harvest.matching import fingerprint
from apiglot.harvest.pages.layouts import original_file_name, read_page
from apiglot.harvest.record import digest_page, is_reference_page
from apiglot.i18n.extraction.texts import TextPath

_SUFFIXES = frozenset({".md", ".markdown", ".html", ".htm", ".txt", ".yaml", ".yml"})
_MAX_BYTES = 64 * 1024 * 1024
_Place = TextPath | tuple[str, ...]


class HarvestedPage(NamedTuple):
    """The descriptions in one file. A damaged file gives what can be read, and a problem."""

    name: str
    texts: list[PageText]
    problem: str
    digest: str = ""
    """The identity of a hand-edited Markdown page or source, which an export could replace. Otherwise empty."""
    is_reference: bool = False
    """Whether its front matter says that it documents a type."""
    generated_file: Path | None = None
    """The resolved path of a page that Apiglot wrote."""


def load_pages(
    paths: Iterable[Path],
    source_paths: Sequence[Path],
    index: ApiIndex,
    *,
    documents: Collection[Path] = (),
    originals: Iterable[tuple[Path, Mapping[TextPath, str]]] = (),
) -> Iterator[HarvestedPage]:
    """Read translated pages, and give each description its source from a comment or else from `source_paths`.

    `documents` are the resolved paths of the files that belong to OpenAPI documents, which are skipped.
    `originals` are the descriptions in such documents among the `source_paths`. Each stands in for a source page.

    Raises:
        ConfigError: a path does not exist, or the source pages describe nothing in the API.
    """
    files = [(name, file) for name, file in _find_files(paths) if file.resolve() not in documents]
    source_files = [(name, file) for name, file in _find_files(source_paths) if file.resolve() not in documents]
    sources = _index_source_texts(source_files, index)
    for document, descriptions in originals:
        for place, description in descriptions.items():
            sources.setdefault(place, {})[str(document)] = description
    sources_describe_api = any(isinstance(place, TextPath) for place in sources)
    if source_paths and not documents and not sources_describe_api:
        message = "no description of this API was found; --source-pages needs the originals, or their OpenAPI document"
        raise ConfigError(message, where=str(source_paths[0]))
    for name, file in files:
        page = _load(name, file, index)
        texts = []
        for text in page.texts:
            original = text.original or _choose_source(sources.get(_locate(text), {}), file)
            texts.append(replace(text, original=original))
        yield _identify(page._replace(texts=texts), file)


def _index_source_texts(files: Iterable[tuple[str, Path]], index: ApiIndex) -> dict[_Place, dict[str, str]]:
    """Return the source text of each place, by file name. Several pages can describe the same type."""
    sources: dict[_Place, dict[str, str]] = {}
    for name, file in files:
        # Translated CRDs share a folder with their originals.
        if _is_partial_crd(file):
            continue
        for description in _load(name, file, index).texts:
            place = _locate(description)
            if place and description.text:
                sources.setdefault(place, {}).setdefault(file.name, description.text)
    return sources


def _is_partial_crd(file: Path) -> bool:
    """Return whether a file is named like `doc-ru-widgets.yaml`, which has only the translated parts of a CRD."""
    return original_file_name(file.name) != file.name


def _locate(text: PageText) -> _Place:
    """Return a text's place in the model, or else in its CRD. Pages replace a type such as Condition with a link."""
    return text.path or text.trail


def _identify(page: HarvestedPage, file: Path) -> HarvestedPage:
    """Mark a page as generated, or give it the digest by which an export can later replace it."""
    # A `doc-ru-` file is only a part of a CRD, so no export takes its place.
    is_whole_crd = file.suffix in (".yaml", ".yml") and not _is_partial_crd(file)
    if is_whole_crd and page.texts:
        is_exported = any(listing.writer == "source" for listing in FileLists().find_listings(file.resolve()))
        if is_exported:
            return page._replace(generated_file=file.resolve())
        return page._replace(digest=digest_page(file.read_bytes()), is_reference=True)
    if file.suffix != ".md" or file.stat().st_size > _MAX_BYTES:
        return page
    content = file.read_bytes()
    if is_generated_page(content):
        return page._replace(generated_file=file.resolve())
    return page._replace(digest=digest_page(content), is_reference=is_reference_page(content))


def _choose_source(by_file: dict[str, str], file: Path) -> str:
    """Prefer the source page of the same name. If the other pages disagree, the source is unknown."""
    if text := by_file.get(original_file_name(file.name)):
        return text
    texts = list(by_file.values())
    all_agree = len(set(map(fingerprint, texts))) == 1
    return texts[0] if all_agree else ""


def _find_files(paths: Iterable[Path]) -> Iterator[tuple[str, Path]]:
    for path in paths:
        if not path.exists():
            raise ConfigError("does not exist; pass a page or a folder of pages", where=str(path))
        if path.is_dir():
            files = sorted(file for file in path.rglob("*") if file.suffix.lower() in _SUFFIXES and file.is_file())
            yield from ((file.relative_to(path).as_posix(), file) for file in files)
        else:
            yield path.name, path


def _load(name: str, file: Path, index: ApiIndex) -> HarvestedPage:
    content, file_problem = read_text(file)
    crd = file.with_name(original_file_name(file.name))
    original = ""
    if crd != file and crd.is_file():
        original, _ = read_text(crd)
    texts, problem = read_page(content.replace("\r\n", "\n").replace("\r", "\n"), file.name, index, original=original)
    # A section index is not expected to describe anything.
    if file.name == "_index.md":
        problem = ""
    return HarvestedPage(name, texts, file_problem or problem)


def read_text(file: Path) -> tuple[str, str]:
    """Return the content of a file in any encoding, and a note if it is not plain UTF-8."""
    if file.stat().st_size > _MAX_BYTES:
        return "", f"larger than {_MAX_BYTES:,} bytes; split it"
    return decode_page(file.read_bytes())


def decode_page(data: bytes) -> tuple[str, str]:
    """Return the text of a page in any encoding, and a note if it is not plain UTF-8."""
    try:
        return data.decode("utf-8-sig"), ""
    except UnicodeDecodeError as error:
        best = from_bytes(data).best()
        if best is None:
            return "", "not a text file; save the page as Markdown, HTML or plain text"
        return str(best), f"byte {error.start} is not UTF-8; read as {best.encoding}"
