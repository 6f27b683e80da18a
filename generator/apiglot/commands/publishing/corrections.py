"""Decide where a reader corrects each translation: in its entry, or in a new issue."""

import re
from functools import cache

from apiglot.commands.publishing.coverage import create_link_finder, translation_url_pattern
from apiglot.i18n.translations import Translations
from apiglot.indexes.original_data import Correction, IssueForm
from apiglot.indexes.originals import Corrections
from apiglot.workspace.state import ProjectState

_REPOSITORY = re.compile(r"(?P<repository>https://(?P<host>github|gitlab)\.com/[^?#]+?)(?:\.git)?/*")
"""`https://github.com/team/api`, also with `.git` or a final slash."""


def find_issue_form(repo_url: str) -> IssueForm | None:
    """Return the form for a new issue in a repository, or None unless it is on github.com or gitlab.com."""
    match = _REPOSITORY.fullmatch(repo_url)
    if match is None:
        return None
    if match["host"] == "github":
        return IssueForm(url=f"{match['repository']}/issues/new", title="title", body="body")
    return IssueForm(url=f"{match['repository']}/-/issues/new", title="issue[title]", body="issue[description]")


def create_corrections(project: ProjectState, translations: Translations) -> Corrections | None:
    """Return the finder of a locale's correction links, or None if the settings have no URL for editing.

    A link normally leads to the PO entry. A built-in or shared translation has an empty entry, or none. A translation
    tool can edit an empty entry, but a repository would show nothing to correct, so there the link opens an issue that
    quotes the text.
    """
    pattern = translation_url_pattern(project.config)
    if not pattern:
        return None
    issue_form = find_issue_form(project.config.repo_url)
    links_to_tool = "{path}" not in pattern
    find_link = create_link_finder(project, translations, suggestions=False)

    @cache
    def find_correction(text: str, context: str) -> Correction | None:
        shown = translations.lookup(text, context)
        url = find_link(text, context).url
        message_context, msgid = shown.key
        entry = translations.entry(msgid, message_context)
        is_in_entry = entry is not None and bool(entry.msgstr)
        if url and (is_in_entry or links_to_tool or issue_form is None):
            return Correction(url=url)
        return Correction(source=text, translation=shown.text) if issue_form else None

    return Corrections(find=find_correction, issue_form=issue_form)
