"""One guide and its Ukrainian catalogs, in memory."""

from apiglot.i18n.catalogs.folder import Layout
from apiglot.i18n.extraction.guides.messages import SplitGuide, create_guide_messages, list_text_uses
from apiglot.i18n.merging.merge import merge_catalogs
from apiglot.i18n.translations import Translations
from apiglot.listing.files import split_page
from msgspec.structs import replace

LAYOUT = Layout(locales=("uk",))
DOUBT = "Doubtful: wrong word"


def extract(markdown):
    content = markdown.encode()
    texts = list_text_uses("a.md", content, *split_page(content))
    return create_guide_messages([SplitGuide("docs/en/a.md", texts, ("uk",))])


def list_shown(catalogs, markdown, drafts=()):
    """Return the translations that a build shows on the guide, in page order."""
    translations = Translations("uk", catalogs, drafts=drafts)
    texts = [translations.lookup(message.msgid, message.msgctxt) for message in extract(markdown)]
    return [text.text for text in texts if text.state != "fallback"]


class SyncedGuide:
    def __init__(self, markdown, catalogs=()):
        self.pots, self.catalogs = (), catalogs
        self.sync(markdown)

    def sync(self, markdown):
        merged = merge_catalogs(self.pots, self.catalogs, extract(markdown), LAYOUT)
        self.markdown, self.pots, self.catalogs = markdown, merged.pots, merged.catalogs
        return merged.report

    @property
    def entries(self):
        return self.catalogs[0].entries

    @property
    def shown(self):
        return list_shown(self.catalogs, self.markdown)

    def find(self, msgid):
        (entry,) = (entry for entry in self.entries if entry.msgid == msgid)
        return entry

    def translate(self, msgid, msgstr):
        self._edit(msgid, lambda entry: replace(entry.as_reviewed(), msgstr=msgstr))

    def withdraw(self, msgid):
        self._edit(msgid, lambda entry: entry.as_fuzzy().with_notes(DOUBT))

    def _edit(self, msgid, change):
        live, *archive = self.catalogs
        assert any(entry.msgid == msgid for entry in live.entries)
        self.catalogs = (live.mapped(lambda entry: change(entry) if entry.msgid == msgid else entry), *archive)
