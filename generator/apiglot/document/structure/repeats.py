"""Describe each parameter in full only once on a page of Kubernetes operations.

Create, Replace, Patch and Delete all take `dryRun`. Create describes it, and the others show its first sentence with
the link "More: Create".
"""

from collections.abc import Iterable, Mapping
from functools import lru_cache

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import Details, Entry, OperationSection, ParameterGroup, Phrase, WholeText
from apiglot.text.blocks import iter_texts, split_first_sentence


def shorten_repeats(
    sections: Iterable[OperationSection], partial_details: Mapping[str, Details]
) -> tuple[OperationSection, ...]:
    """Put deprecated operations last, and replace repeated descriptions with links where that is shorter.

    Args:
        sections: The operations of one page.
        partial_details: The description in each partial, by the partial's name.
    """
    ordered = sorted(sections, key=lambda section: section.deprecated)
    full_texts: dict[tuple[object, ...], WholeText] = {}

    def shorten_entry(entry: Entry, title: Phrase) -> Entry:
        """Record the first entry with a description in `full_texts`, and link the later ones to it."""
        details = partial_details.get(entry.partial, entry.details)
        # Every body is named `body`, so its sentence identifies it. Badges are shown in any case.
        description = (replace(details, badges=()), entry.body_text or entry.name)
        full_text = full_texts.setdefault(description, WholeText(operation=title, anchor=entry.anchor))
        is_repeat = full_text.anchor != entry.anchor
        if is_repeat and _link_saves_space(full_text, details):
            return replace(entry, whole=full_text)
        return entry

    def shorten_group(group: ParameterGroup, title: Phrase) -> ParameterGroup:
        return replace(group, entries=tuple(shorten_entry(entry, title) for entry in group.entries))

    # The first operation that is visited keeps a description, so this order differs from that of the page.
    visiting_order = sorted(range(len(ordered)), key=lambda index: _rank_for_full_text(ordered[index]))
    for index in visiting_order:
        section = ordered[index]
        title = _choose_link_title(section)
        ordered[index] = replace(section, groups=tuple(shorten_group(group, title) for group in section.groups))
    return tuple(ordered)


def _rank_for_full_text(section: OperationSection) -> int:
    """Prefer Create, then List, where readers look first."""
    preferred = (phrases.CREATE, phrases.LIST)
    return preferred.index(section.title) if section.title in preferred else len(preferred)


def _choose_link_title(section: OperationSection) -> Phrase:
    # A summary would stay untranslated here.
    if section.summary:
        return phrases.OTHER_OPERATION.filled(method=section.method, path=section.path)
    return section.title


@lru_cache(maxsize=4_096)
def _link_saves_space(full_text: WholeText, details: Details) -> bool:
    """Return whether a link needs less HTML than the rest of the description, measured before translation."""
    _, later_blocks = split_first_sentence(details.blocks)
    values = (details.values,) if details.values else ()
    texts = list(iter_texts((*later_blocks, *details.item_blocks, *values)))
    texts += map(str, (*details.constraints, *details.item_constraints))
    texts += (rule.code for rule in details.rules)
    rest = "".join(f"<p>{text}</p>\n" for text in texts)
    title = phrases.MORE_OF.filled(operation=str(full_text.operation))
    return len(f'<a class="again" href="#{full_text.anchor}">{title}</a>') < len(rest)
