"""The UI strings about translations of hand-written pages.

They are apart from the theme's strings, which count towards coverage: a project that has no such pages must not fall
below its `min_coverage` for lack of their translations.
"""

N_ = str
"""Marks a string for extraction."""


def NP_(context: str, msgid: str) -> tuple[str, str]:  # noqa: N802 - gettext's name
    """Mark a string with a context. Without one, a text of the API such as "State" would share its entry."""
    return context, msgid


# Translators: a notice on a translated guide; a link to the original follows
ORIGINAL_CHANGED = N_("The original has changed since this page was translated.")

# Translators: a heading above a table with a row for each hand-written page, such as a guide
HEADING = NP_("translation status", "By page")
# Translators: "front matter" is the block of YAML at the top of a Markdown file
INTRODUCTION = NP_(
    "translation status",
    "These pages are translated as Markdown files, and do not count towards the percentages. "
    "Once a translation agrees with its original, paste the line from the table into its front matter.",
)
# Translators: heading of a column: the file of a hand-written page
PAGE = NP_("translation status", "Page")
# Translators: heading of a column: whether a page is translated and up to date
STATE = NP_("translation status", "State")
# Translators: heading of a column: a line of YAML that a translator copies into a page
LINE = NP_("translation status", "Line to paste")
STATES = {
    # Translators: the state of a translated page whose original has changed since
    "behind": NP_("translation status", "Original changed"),
    # Translators: the state of a page that has no translation
    "untranslated": NP_("translation status", "Not translated"),
    # Translators: the state of a translated page that does not record which original it was made from
    "unknown": NP_("translation status", "No checksum"),
    # Translators: the state of a translated page whose original has not changed since
    "current": NP_("translation status", "Up to date"),
}
"""In the order of the table."""
# Translators: follows "Not translated" for a home page; the starter page is the placeholder that Apiglot creates
STARTER = NP_("translation status", "This is still the starter page: translate it, or delete it.")
# Translators: a link to the file of a translated page in the repository
TRANSLATION = NP_("translation status", "Translated file")
# Translators: a link to the list of commits that changed the original of a translated page
HISTORY = NP_("translation status", "History of the original")
ON_STATUS_PAGE = (HEADING, INTRODUCTION, PAGE, STATE, LINE, *STATES.values(), STARTER, TRANSLATION, HISTORY)

# Translators: a heading above tables of hand-written pages, as opposed to the API reference
CATALOG_HEADING = NP_("translation status", "Guides and other pages")
CATALOG_INTRODUCTION = NP_(
    "translation status", "These pages are translated in a PO file, and are counted separately from the reference."
)
WITH_GUIDES = (CATALOG_HEADING, CATALOG_INTRODUCTION)
"""The further labels of the status page with `translations.pages`."""
