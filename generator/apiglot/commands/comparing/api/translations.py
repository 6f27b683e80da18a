"""Count the translations that a change of the API or of the templates affects.

Rewording one translated sentence makes one message fuzzy in each locale. A new field adds an untranslated message,
unless a built-in or shared translation covers it.
"""

from collections.abc import Iterable, Iterator
from contextlib import suppress

from apiglot.changes.reports.content import TranslationImpact
from apiglot.commands.comparing.api.new_labels import find_new_labels
from apiglot.commands.comparing.impacts import find_translation_impacts
from apiglot.commands.comparing.sides.loading import Side
from apiglot.errors import ConfigError
from apiglot.i18n.built_in.labels import find_built_in_label
from apiglot.i18n.extraction.messages import Message
from apiglot.workspace.languages import ProjectLanguages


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
