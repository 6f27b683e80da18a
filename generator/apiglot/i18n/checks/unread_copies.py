"""Report a copy of a PO file that has translations of its own, such as a download that got another name."""

from collections.abc import Iterator

from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.i18n.catalogs.folder import Catalogs


def check_unread_copies(catalogs: Catalogs) -> Iterator[Finding]:
    """Yield a finding for each copy that translates a message differently from the project's catalog."""
    for copy in catalogs.copies:
        texts = {
            key: entry.forms for key, entry in copy.by_key.items() if entry.is_published and not entry.is_source_copy
        }
        for catalog in catalogs.of(copy.locale):
            shared_keys = texts.keys() & catalog.by_key.keys()
            if any(catalog.by_key[key].forms != texts[key] for key in shared_keys):
                advice = f"this copy is not read; move its translations to {catalog.where}, or keep it elsewhere"
                yield create_finding("locale-unread", copy.where, advice)
                break
