"""The locales folder: its layout, and reading its catalogs and glossaries.

Reading continues after an error, so that one run reports every unreadable file.
"""

from collections.abc import Iterable
from fnmatch import fnmatch
from pathlib import Path as FilePath
from urllib.parse import quote

from apiglot.config import ENGLISH
from apiglot.errors import CatalogError
from apiglot.files.plan import is_leftover
from apiglot.i18n.catalogs.model_written import MODEL_WRITTEN_FILE, read_model_written, restore_model_written
from apiglot.i18n.catalogs.own_catalogs import CatalogFile, FindKeys, find_copies, select_own_files
from apiglot.i18n.catalogs.round_trips import interpret_catalogs, is_rebuilt_by_tool
from apiglot.i18n.extraction.guides.places import is_sentence
from apiglot.i18n.extraction.messages import PLACEHOLDER_FLAG, Message
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.glossary.terms import Glossary, parse_glossary
from apiglot.i18n.po.entries import Catalog, Header, PoEntry, is_guide_text
from apiglot.i18n.po.headers import make_header, merge_header
from apiglot.i18n.po.stored_entries import interpret_notes
from apiglot.model.storage.oversized import read_project_file
from apiglot.record import Record

WEBLATE_FLAG = r'placeholders:r"\{[a-z_]+"'
"""Makes Weblate check placeholders. Its `python-brace-format` would reject `{kind:gen}` and `{kind|이가}`."""


def message_flags(message: Message) -> tuple[str, ...]:
    """Return the flags that Apiglot writes for a message."""
    needs_flag = PLACEHOLDER_FLAG in message.flags and WEBLATE_FLAG not in message.flags
    return (*message.flags, WEBLATE_FLAG) if needs_flag else message.flags


def _list_stored_references(message: Message) -> tuple[str, ...]:
    """Return a message's paths. For a text of a page, return only the files; see extraction/guides/places.py."""
    if not is_guide_text(message.key):
        return message.references
    files = tuple(quote(path.owner) for path in message.paths)
    # A sentence has a line for each use, which shows when one of them was reworded. A cell's would cause conflicts.
    return files if is_sentence(message.msgid) else tuple(dict.fromkeys(files))


class Catalogs(Record, frozen=True, kw_only=True):
    """The content of a locales folder, sorted by file."""

    pots: tuple[Catalog, ...] = ()
    catalogs: tuple[Catalog, ...] = ()
    """The POs of all locales, archives included."""
    glossaries: tuple[tuple[str, Glossary], ...] = ()
    """(locale, glossary) of each locale that has one."""
    errors: tuple[CatalogError, ...] = ()
    """The unreadable files. Nothing may be written while there is one."""
    contents: tuple[tuple[str, bytes], ...] = ()
    """The path and bytes of each POT and PO file, as they were parsed."""
    foreign: tuple[str, ...] = ()
    """The POT and PO files of another program. They are in none of the other attributes."""
    copies: tuple[Catalog, ...] = ()
    """The readable copies that people made of PO files. They are in none of the other attributes."""

    def of(self, locale: str) -> tuple[Catalog, ...]:
        """Return the PO files of one locale."""
        return tuple(catalog for catalog in self.catalogs if catalog.locale == locale)

    def glossary(self, locale: str) -> Glossary:
        """Return the glossary of a locale; an empty one if there is none."""
        return dict(self.glossaries).get(locale, Glossary())

    def readable(self) -> Catalogs:
        """Return these catalogs if every file could be read.

        Raises:
            CatalogError: Describes the first unreadable file and names the others.
        """
        if not self.errors:
            return self
        first, *others = self.errors
        if not others:
            raise first

        other_places = ", ".join(error.where for error in others)
        message = f"{first.message} (and {len(others)} more: {other_places})"
        # `where` ends with the line number, which the new error would add a second time.
        file = first.where.rpartition(":")[0] if first.lineno else first.where
        raise CatalogError(message, where=file, lineno=first.lineno)


def read_catalogs(project: FilePath, layout: Layout, domain: str = "*", find_keys: FindKeys = lambda _: ()) -> Catalogs:
    """Read the glossaries, and Apiglot's catalogs of one or all domains, for the locales of a layout.

    A file that cannot be parsed goes into `errors` of the result; `Catalogs.readable` raises the error.

    `find_keys` helps to recognize a PO file that is not signed and has no POT file.
    """
    files = _open_catalogs(project, layout, domain)

    # The folder may also have an application's catalogs, and backup copies of ours.
    recognized = select_own_files(files, find_keys)
    foreign = [file for file in files if file not in recognized]
    copies = find_copies(recognized, find_keys)
    own = [file for file in recognized if file not in copies]
    readable_copies = [file.parsed for file in copies if file.locale and isinstance(file.parsed, Catalog)]

    readable = []
    errors = []
    contents = []
    for file in own:
        if isinstance(file.parsed, Catalog):
            readable.append(restore_authors(file.parsed, project, layout))
        else:
            errors.append(file.parsed)
        if isinstance(file.content, bytes):
            contents.append((file.where, file.content))

    glossaries = []
    for locale in layout.locales:
        where = layout.glossary_path(locale)
        if not (project / where).is_file():
            continue
        try:
            glossaries.append((locale, _read_glossary(project / where, where)))
        except CatalogError as error:
            errors.append(error)

    return Catalogs(
        pots=tuple(catalog for catalog in readable if not catalog.locale),
        catalogs=tuple(interpret_catalogs(readable)),
        glossaries=tuple(glossaries),
        errors=tuple(errors),
        contents=tuple(contents),
        foreign=tuple(file.where for file in foreign),
        copies=tuple(readable_copies),
    )


def restore_authors(catalog: Catalog, project: FilePath, layout: Layout) -> Catalog:
    """Interpret the status lines of a PO file, and restore those of model-written entries if a tool dropped them."""
    catalog = catalog.mapped(interpret_notes)
    if not catalog.locale or catalog.domain == ARCHIVE:
        return catalog
    listing = read_model_written(project, layout.model_written_path(catalog.locale))
    if not listing:
        return catalog
    return restore_model_written(catalog, listing, is_rebuilt=is_rebuilt_by_tool(catalog))


def _open_catalogs(project: FilePath, layout: Layout, domain: str) -> list[CatalogFile]:
    """Return the POT files of a domain, which have no locale, and then its PO files. The domain can be `*`."""
    pot_files = _list_files(project / layout.folder, f"{domain}.pot")
    files = [_open_catalog(file, layout.pot_path(file.stem), "") for file in pot_files]
    for locale in layout.locales:
        # All PO files of a locale are in one folder, so any domain leads to it.
        po_folder = (project / layout.po_path(locale, ARCHIVE)).parent
        po_files = _list_files(po_folder, f"{domain}.po")
        files += [_open_catalog(file, layout.po_path(locale, file.stem), locale) for file in po_files]
    return files


def _list_files(folder: FilePath, pattern: str) -> list[FilePath]:
    """Return the matching files of a folder, which need not exist. `x.PO` counts unless there is an `x.po`."""
    try:
        files = {file.stem + file.suffix.lower(): file for file in sorted(folder.iterdir())}
        return [file for name, file in files.items() if fnmatch(name, pattern) and not is_leftover(name)]
    except FileNotFoundError, NotADirectoryError:
        return []


def _open_catalog(file: FilePath, where: str, locale: str) -> CatalogFile:
    where = where.rpartition(".")[0] + file.suffix
    try:
        return CatalogFile(where, locale, read_project_file(file))
    except OSError as error:
        return CatalogFile(where, locale, error)


def _read_glossary(file: FilePath, where: str) -> Glossary:
    """Parse a glossary, and raise a CatalogError if it is invalid or cannot be read."""
    try:
        return parse_glossary(read_project_file(file), where)
    except OSError as error:
        raise CatalogError(f"cannot be read: {error.strerror}; fix that and run again", where=where) from None


class Layout(Record, frozen=True, kw_only=True):
    """The paths and headers of a project's catalogs."""

    locales: tuple[str, ...]
    """Those that have catalogs, in the order of apiglot.yml."""
    folder: str = "locales"
    """POSIX, relative to the project."""
    title: str = ""
    """Project-Id-Version of a new header."""
    source: str = ENGLISH
    """The project's source locale, which the headers record."""

    def pot_path(self, domain: str) -> str:
        """`locales/storage.pot`."""
        return f"{self.folder}/{domain}.pot"

    def po_path(self, locale: str, domain: str) -> str:
        """`locales/uk/LC_MESSAGES/storage.po`."""
        return f"{self.folder}/{locale}/LC_MESSAGES/{domain}.po"

    def glossary_path(self, locale: str) -> str:
        """`locales/uk/glossary.csv`."""
        return f"{self.folder}/{locale}/glossary.csv"

    def model_written_path(self, locale: str) -> str:
        """`locales/uk/model-written.txt`."""
        return f"{self.folder}/{locale}/{MODEL_WRITTEN_FILE}"

    def pot(self, domain: str, messages: Iterable[Message], fields: Header = ()) -> Catalog:
        """Build the POT file of a domain, which lists every path of each message. `fields` extend its header."""
        entries = tuple(
            PoEntry(
                msgid=message.msgid,
                msgctxt=message.msgctxt,
                msgid_plural=message.msgid_plural,
                plurals=("",) if message.msgid_plural else (),
                flags=message_flags(message),
                comment=message.comment,
                references=_list_stored_references(message),
            )
            for message in messages
        )
        where = self.pot_path(domain)
        header = (*make_header(self.title, source=self.source), *fields)
        return Catalog(domain=domain, where=where, header=header, entries=entries)

    def po(self, locale: str, domain: str, entries: Iterable[PoEntry], existing: Catalog | None = None) -> Catalog:
        """Build a PO file, keeping the header of the existing one."""
        if existing:
            header = merge_header(existing, self.title, self.source)
        else:
            header = make_header(self.title, locale, self.source, domain=domain)
        return Catalog(
            domain=domain,
            locale=locale,
            where=self.po_path(locale, domain),
            header=header,
            notes=existing.notes if existing else "",
            entries=tuple(entries),
        )
