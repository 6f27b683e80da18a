"""Count the translations that a change of the API or of the templates affects.

Rewording one translated sentence makes one message fuzzy in each locale. A new field adds an untranslated message,
unless a built-in or shared translation covers it.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress

from apiglot.changes.reports.content import Cost, MessageImpact, TranslationImpact
from apiglot.commands.comparing.api.new_labels import find_new_labels
from apiglot.commands.comparing.sides.loading import Side
from apiglot.errors import ConfigError
from apiglot.i18n.built_in.labels import find_built_in_label
from apiglot.i18n.catalogs.folder import Layout
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.merging.merge import merge_catalogs
from apiglot.i18n.merging.moved_pages import find_moves
from apiglot.i18n.po.entries import Catalog, MessageKey
from apiglot.workspace.languages import ProjectLanguages

_MAX_LISTED_MESSAGES = 20
_NO_COST = Cost(messages=0, words=0)


def find_side_impacts(base: Side, revision: Side, languages: ProjectLanguages) -> Iterator[TranslationImpact]:
    """Yield the impact on the base's catalogs, or on the project's if the base has none."""
    project_catalogs = languages.catalogs.readable()
    catalogs = [
        catalog for catalog in (base.catalogs or project_catalogs).catalogs if catalog.locale in languages.targets
    ]
    # Extras are the messages that are not in the model: those of a `source` output, titles and new UI strings.
    old_extras, new_extras = _list_source_messages(base, revision, languages)
    labels: list[Message] = []
    if languages.targets:
        labels += languages.address_labels(find_new_labels(base, revision))
        # A bare document has no settings, and so no titles to compare.
        if base.inputs and revision.inputs:
            old_extras += languages.list_group_titles(base.api, base.inputs.config)
            labels += languages.list_group_titles(revision.api, revision.inputs.config)
    new_extras += labels
    has_same_extras = [message.key for message in old_extras] == [message.key for message in new_extras]
    if has_same_extras and base.api == revision.api:
        return
    before = _add_messages(languages.texts(base.api), old_extras)
    after = _add_messages(languages.texts(revision.api), new_extras)
    known = {message.key for message in before}
    added = [message for message in after if message.key not in known]
    covered = {}  # For each locale, the keys that have a built-in, published or shared translation.
    for locale in languages.targets:
        covered[locale] = {label.key for label in labels if find_built_in_label(locale, label.key)}
        for catalog in (revision.catalogs or project_catalogs).of(locale):
            covered[locale].update(key for key, entry in catalog.by_key.items() if entry.is_published)
        # The page diff reports shared catalogs that are not checked out.
        with suppress(ConfigError):
            covered[locale] |= languages.find_inherited(locale, added, revision.api)
    yield from find_translation_impacts(before, after, catalogs, languages.layout, covered)


def _list_source_messages(
    base: Side, revision: Side, languages: ProjectLanguages
) -> tuple[list[Message], list[Message]]:
    """Return the messages that only a `source` output has. Those of a git revision are in its POT files."""
    if base.catalogs is None or not languages.source_messages:
        return [], []
    from apiglot.workspace.source_prose import iter_recorded_messages  # noqa: PLC0415 - an optional part

    old = list(iter_recorded_messages(base.catalogs.pots))
    if revision.commit and revision.catalogs:
        return old, list(iter_recorded_messages(revision.catalogs.pots))
    return old, list(languages.source_messages)


def _add_messages(messages: tuple[Message, ...], others: Iterable[Message]) -> tuple[Message, ...]:
    keys = {message.key for message in messages}
    return (*messages, *(message for message in others if message.key not in keys and not message.is_optional))


def find_translation_impacts(
    base: Iterable[Message],
    revision: Iterable[Message],
    catalogs: Iterable[Catalog],
    layout: Layout,
    inherited: Mapping[str, Iterable[MessageKey]] | None = None,
) -> Iterator[TranslationImpact]:
    """Yield the impact on each affected locale and domain.

    This runs the merge of `apiglot update` twice in memory: with the base's messages, to bring the catalogs up to
    date, and then with the revision's. New messages that are in `inherited` for a locale already have a
    translation, so they are neither untranslated nor in need of review.
    """
    old = {message.msgid: message for message in base}
    new = {message.msgid: message for message in revision}
    inherited = inherited or {}
    up_to_date = merge_catalogs((), tuple(catalogs), tuple(base), layout)
    keys = {message.key for message in revision}
    # The blocks of a renamed guide get other keys.
    moves = find_moves(base, revision)
    old_keys = {moves.follow(message.key) for message in base}
    gone = [message.msgid for message in base if moves.follow(message.key) not in keys]
    merged = merge_catalogs(up_to_date.pots, up_to_date.catalogs, tuple(revision), layout)
    for locale in merged.report.locales:
        # "Next steps" is a message in each guide, and may be translated in only one of two new ones.
        covered = Counter(msgid for _, msgid in set(inherited.get(locale.locale, ())) - old_keys)
        outdated = [change for change in locale.fuzzy if change.new not in covered]
        replaced = {change.old for change in (*outdated, *locale.carried)}
        fuzzy = _sum_costs((change.new for change in outdated), new)
        untranslated = _sum_costs((Counter(locale.untranslated) - covered).elements(), new)
        unused = _sum_costs((msgid for msgid in gone if msgid not in replaced), old)
        kept = _sum_costs((change.new for change in locale.carried), new)
        for domain in sorted({*fuzzy, *untranslated, *unused, *kept}):
            listed = [change for change in outdated[:_MAX_LISTED_MESSAGES] if new[change.new].domain == domain]
            yield TranslationImpact(
                locale=locale.locale,
                domain=domain,
                fuzzy=fuzzy.get(domain, _NO_COST),
                new=untranslated.get(domain, _NO_COST),
                gone=unused.get(domain, _NO_COST),
                kept=kept.get(domain, _NO_COST),
                messages=tuple(_message_impact(new[change.new], change.old) for change in listed),
            )


def _message_impact(message: Message, previous: str) -> MessageImpact:
    reference = message.comment.partition("\n")[0]
    return MessageImpact(state="fuzzy", msgid=message.msgid, previous=previous, reference=reference)


def _sum_costs(msgids: Iterable[str], messages: Mapping[str, Message]) -> dict[str, Cost]:
    """Count messages and words per domain."""
    costs: dict[str, Cost] = {}
    for msgid in msgids:
        domain = messages[msgid].domain
        cost = costs.get(domain, _NO_COST)
        costs[domain] = Cost(messages=cost.messages + 1, words=cost.words + count_words(msgid))
    return costs
