"""Give each language its own cards from Material's social plugin.

The plugin caches a card under the path of its page, which is the same in every language. Languages are built in
parallel, so one would publish the card that another has just drawn.
"""

from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import Files

from apiglot.site.locale.adapters.private_api import list_social_plugins, move_card_cache, postpone_cards
from apiglot.site.locale.folders import BorrowedFile


def announce_card_cache(config: MkDocsConfig, locale: str) -> None:
    """Set `cache_dir` to the language's folder during `on_config`, where other plugins read it.

    The rss plugin measures a post's card in that folder, and requests it from `site_url` if it is missing.
    """
    project = Path(config.config_file_path or "").parent
    for social in list_social_plugins(config):
        social.config.cache_dir = str(project / social.config.cache_dir / locale)


def adapt_social_cards(config: MkDocsConfig, files: Files, locale: str) -> None:
    """Cache the cards in a folder of the language, and let them show the final title and a borrowed logo."""
    for social in list_social_plugins(config):
        options = social.config
        # Undo `announce_card_cache`, unless a hook has named another folder since: the fonts are shared.
        if Path(options.cache_dir).name == locale:
            options.cache_dir = str(Path(options.cache_dir).parent)
        move_card_cache(social, Path(options.cache_dir, locale))
        postpone_cards(social, config)
        # The layouts look for the theme's logo only in `docs_dir`.
        logo = files.get_file_from_path(config.theme.get("logo") or "")
        if isinstance(logo, BorrowedFile):
            options.cards_layout_options = {"logo": logo.abs_src_path} | options.cards_layout_options
