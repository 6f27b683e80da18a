"""Count the messages that become outdated, new or unused between two lists, for the API and for the guides."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping

from apiglot.changes.reports.content import Cost, MessageImpact, TranslationImpact
from apiglot.i18n.catalogs.folder import Layout
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.merging.guides.moved_texts import find_moves
from apiglot.i18n.merging.merge import merge_catalogs
from apiglot.i18n.po.entries import Catalog, MessageKey

_MAX_LISTED_MESSAGES = 20
_NO_COST = Cost(messages=0, words=0)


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
        quotable = [change for change in outdated if not new[change.new].is_conditional]
        for domain in sorted({*fuzzy, *untranslated, *unused, *kept}):
            listed = [change for change in quotable[:_MAX_LISTED_MESSAGES] if new[change.new].domain == domain]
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
