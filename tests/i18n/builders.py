"""Small messages and catalogs for the tests of i18n."""

from apiglot.i18n.catalogs.folder import Layout
from apiglot.i18n.extraction.messages import Message, match_pattern
from apiglot.i18n.extraction.texts import TextPath
from apiglot.i18n.merging.merge import Merged, merge_catalogs
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.files import format_po

LAYOUT = Layout(locales=("uk",), title="Tests")


def message(msgid: str, *places: str, domain: str = "storage", flags: tuple[str, ...] = ()) -> Message:
    """A message in places such as `a.b.C/field:1`; the first place of its own text is made up."""
    paths = []
    for place in places or (f"x.{msgid.split(maxsplit=1)[0]}:1",):
        owner, _, block = place.rpartition(":")
        name, _, field = owner.partition("/")
        paths.append(TextPath(owner=name, field=field, block=int(block)))
    return Message(msgid=msgid, domain=domain, paths=tuple(paths), file=f"model/{domain}/a-v1.yaml", flags=flags)


def started(*messages: Message) -> Merged:
    """Catalogs of the messages after a first update."""
    return merge_catalogs((), (), messages, LAYOUT)


def translated(state: Merged, msgstrs: dict[str, str]) -> Merged:
    """The same catalogs after a translator wrote msgstrs, by msgid; what was fuzzy is confirmed."""
    catalogs = []
    for catalog in state.catalogs:
        entries = tuple(
            entry
            if entry.msgid not in msgstrs or catalog.domain == "archive"
            else PoEntry(
                msgid=entry.msgid,
                msgctxt=entry.msgctxt,
                msgstr=msgstrs[entry.msgid],
                flags=tuple(flag for flag in entry.flags if flag != "fuzzy"),
                comment=entry.comment,
                notes=entry.notes,
                references=entry.references,
            )
            for entry in catalog.entries
        )
        catalogs.append(
            Catalog(
                domain=catalog.domain,
                locale=catalog.locale,
                where=catalog.where,
                header=catalog.header,
                notes=catalog.notes,
                entries=entries,
            )
        )
    return Merged(pots=state.pots, catalogs=tuple(catalogs), report=state.report)


def updated(state: Merged, *messages: Message) -> Merged:
    """The catalogs after the English has become these messages."""
    return merge_catalogs(state.pots, state.catalogs, messages, LAYOUT)


def entry(state: Merged, msgid: str, domain: str = "") -> PoEntry:
    """The entry of a msgid, wherever it is, or in one domain."""
    return next(
        entry
        for catalog in state.catalogs
        for entry in catalog.entries
        if entry.msgid == msgid and domain in {"", catalog.domain}
    )


def texts(state: Merged) -> dict[str, str]:
    """The files that the catalogs are written to."""
    return format_catalogs(state)


def format_catalogs(result: Merged) -> dict[str, str]:
    """Return the canonical text of every catalog, sorted by its path in the project."""
    return dict(sorted((catalog.where, format_po(catalog)) for catalog in (*result.pots, *result.catalogs)))


def find_msgid(text: str) -> str:
    """Return the msgid under which a text is translated."""
    match = match_pattern(text)
    return match[0] if match else text
