"""Report the translations that a translated source leaves out because of their markup."""

from collections.abc import Iterator

from apiglot.commands.publishing.documents.source_translation import SourceTranslation
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.i18n.translations import Localized
from apiglot.sources.prose.places import ProsePlace
from apiglot.workspace.state import ProjectState


def check_withheld_translations(project: ProjectState) -> Iterator[Finding]:
    """Report each such translation at its entry, or else at the source, if it is built in or shared."""
    config, languages = project.config, project.languages
    outputs = [output for output in config.outputs if output.format == "source"]
    locales = {locale for output in outputs for locale in config.select_locales(output.locales)}
    if not locales:  # `select_locales` would return all of them.
        return
    for locale in config.select_locales(locales):
        translations = languages.translations(locale)
        withheld: dict[Localized, ProsePlace] = {}
        for prose in languages.list_exported_prose():
            withheld |= SourceTranslation(prose, translations, ()).withheld
        for text, place in withheld.items():
            context, msgid = text.key
            position = translations.location(msgid, context)
            yield create_finding(
                "markup-withheld",
                position.where if position else place.file.document.name,
                line=position.lineno if position else 0,
                locale=locale,
                msgid=msgid,
                detail=(f"at {place.label}",),
            )
