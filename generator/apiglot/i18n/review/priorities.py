"""Order the untranslated or unreviewed messages of a locale by how soon a reader sees them."""

from collections.abc import Container, Iterable

from apiglot.i18n.catalogs.folder import Layout
from apiglot.i18n.extraction.guides.places import NAV_SECTION_PLACE
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.po.entries import NAV_TITLE, MessageKey, is_guide_text, read_guide_uri, split_guide_context
from apiglot.i18n.translations import Translations
from apiglot.model.api import Api
from apiglot.model.order import used_types
from apiglot.record import Record

STEP_TITLES = {
    "outdated": "Outdated translations",
    "labels": "Headings and labels on your pages",
    "summaries": "Kinds and their top-level fields",
    "fields": "Nested fields and shared types",
    "theme": "Navigation, search and notices",
    "operations": "Operations and parameters (collapsed)",
    "navigation": "Titles in your navigation (not counted)",
    "pages": "Your own pages (counted apart)",
    "unused": "Other labels: menus, editors, exports (not counted)",
    "site": "Your site's titles and overrides (not counted)",
}
"""The steps, in order. Titles are last because teams leave many of them, such as product names, in English.
Those of the navigation are on every guide, though, so they have their own step while guides are left."""
UNCOUNTED_STEPS = frozenset({"unused", "site"})
_THEME_SOURCES = ("/theme/", "/root/", "/scaffold/", "/site/", "/fragments/", "/indexes/", "/coverage.md.j2")


class Pending(Record, frozen=True, kw_only=True):
    """A message to translate or to review."""

    msgid: str
    msgctxt: str
    file: str
    line: int
    """0 until `update` has added the message to the file."""


class PriorityGroup(Record, frozen=True, kw_only=True):
    """A group of equally visible messages: labels in reading order, other texts by their number of uses."""

    name: str
    """A key of STEP_TITLES."""
    messages: tuple[Pending, ...]

    @property
    def words(self) -> int:
        """The number of source words."""
        return sum(count_words(message.msgid) for message in self.messages)


def group_into_steps(  # noqa: PLR0913 - `link_titles` is the one exception to the order of `labels`
    messages: Iterable[Message],
    api: Api,
    labels: Iterable[MessageKey],
    translations: Translations,
    layout: Layout,
    *,
    link_titles: Container[MessageKey] = (),
) -> tuple[PriorityGroup, ...]:
    """Group messages into steps, the most visible first. `labels` are the pages' UI strings, in reading order.

    The `link_titles` among them are no more visible than the descriptions that have the links.
    """
    messages = list(messages)
    has_pages = any(is_guide_text(message.key) and not is_outdated(message, translations) for message in messages)
    positions = {key: position for position, key in enumerate(labels) if key not in link_titles}
    top_types = _collect_top_types(api)

    def rank(message: Message) -> int:
        """Order labels by their position, and the API's texts with the most used first. Pages keep their order."""
        if is_guide_text(message.key):
            return _rank_block(message)
        return positions.get(message.key, -len(message.paths))

    groups: dict[str, list[Pending]] = {name: [] for name in STEP_TITLES}
    for message in sorted(messages, key=rank):
        if is_outdated(message, translations):
            step = "outdated"
        elif message.key in positions:
            step = "labels"
        elif has_pages and message.msgctxt == NAV_TITLE:
            step = "navigation"
        else:
            step = _choose_step(message, top_types, link_titles)
        location = translations.location(message.msgid, message.msgctxt)
        file = location.where if location else layout.po_path(translations.locale, message.domain)
        line = location.lineno if location else 0
        groups[step].append(Pending(msgid=message.msgid, msgctxt=message.msgctxt, file=file, line=line))
    return tuple(PriorityGroup(name=name, messages=tuple(members)) for name, members in groups.items() if members)


def _rank_block(message: Message) -> int:
    """Put the titles in `nav_sections` first, then the home page, and then the other hand-written pages."""
    _, place = split_guide_context(message.msgctxt)
    if place == NAV_SECTION_PLACE:
        return 0
    return 1 if read_guide_uri(message.msgctxt) in {"index.md", "README.md"} else 2


def _collect_top_types(api: Api) -> set[str]:
    """Return each kind, and the types of its own fields on its page, such as its spec and status."""
    names = set()
    for resource in api.resources:
        kind = resource.definitions[0]
        on_page = {definition.name for definition in resource.definitions}
        names.add(kind.name)
        names.update(on_page.intersection(used_types(kind)))
    return names


def is_outdated(message: Message, translations: Translations) -> bool:
    """Return whether a message's translation was written for another source text."""
    entry = translations.entry(message.msgid, message.msgctxt)
    return entry is not None and entry.state == "outdated"


def is_theme_string(message: Message) -> bool:
    """Return whether a UI string belongs to the navigation, the search or the notices, which every site has."""
    return any(folder in path.owner for path in message.paths for folder in _THEME_SOURCES)


def _choose_step(message: Message, top_types: set[str], link_titles: Container[MessageKey]) -> str:
    if is_guide_text(message.key):
        return "pages"
    if not message.is_counted:
        return "site"
    owners = {path.owner for path in message.paths}
    if message.domain == UI and message.key in link_titles:
        return "fields"
    if message.domain == UI:
        return "theme" if is_theme_string(message) else "unused"
    if owners & top_types:
        return "summaries"
    return "operations" if all(owner.startswith(("operations/", "parameters/")) for owner in owners) else "fields"
