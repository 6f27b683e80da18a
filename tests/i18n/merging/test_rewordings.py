"""A title is paired with its previous wording by its target, and any other site text by similar words."""

import pytest
import yaml
from apiglot.i18n.extraction.messages import Message, extract_group_titles, extract_ui_messages
from apiglot.i18n.extraction.site_texts import create_override_key, extract_nav_titles
from apiglot.i18n.merging.rewordings import pair_rewordings


def pair(old, new):
    return {new_key[1]: old_key[1] for new_key, old_key in pair_rewordings(old, new)}


def read_nav(nav):
    return list(extract_nav_titles(yaml.safe_load(f"[{nav}]"), "mkdocs.yml"))


def create_string(text, context=""):
    msgctxt, msgid = create_override_key(text, context)
    return Message(msgid=msgid, msgctxt=msgctxt, domain="ui")


@pytest.mark.parametrize(
    ("old", "new", "pairs"),
    [
        ("Install: a.md", "Setting up: a.md", {"Setting up": "Install"}),
        ("Forum: 'https://example.org/'", "Ask us: 'https://example.org/'", {"Ask us": "Forum"}),
        ("Go SDK: a.md, C SDK: b.md", "C SDK 2: a.md, Go SDK 2: b.md", {"C SDK 2": "Go SDK", "Go SDK 2": "C SDK"}),
        ("Python SDK guide: p.md", "Java SDK guide: j.md, Python: p.md", {"Python": "Python SDK guide"}),
        ("Python SDK guide: p.md", "Java SDK guide: j.md, Go SDK guide: g.md", {"Java SDK guide": "Python SDK guide"}),
        ("Intro: a.md, Intro: b.md", "Intro: a.md, Basics: b.md", {"Basics": "Intro"}),
        ("Intro: a.md, Intro: b.md", "Start: a.md, Basics: b.md", {"Start": "Intro", "Basics": "Intro"}),
        ("First steps: a.md", "Welcome: a.md, First Steps: b.md", {"First Steps": "First steps"}),
        ("Install: [a.md], Guide: [b.md]", "User guides: [b.md], Installation: [a.md]",
         {"Installation": "Install", "User guides": "Guide"}),
        ("利用ガイド: [a.md]", "ご利用ガイド: [a.md]", {"ご利用ガイド": "利用ガイド"}),
        ("Authentication: [a.md]", "Authorization: [b.md]", {}),
        ("Fees: a.md", "Forum: b.md", {}),
        ("Fees: a.md", "Fees: a.md, Other fees: a.md", {}),
        ("Fees: a.md", "Fees: b.md, Other fees: c.md", {}),
    ],
)  # fmt: skip
def test_titles(old, new, pairs):
    assert pair(read_nav(old), read_nav(new)) == pairs


def test_a_string_goes_to_the_most_similar_one_of_its_context():
    old = [create_string("We close in May.")]
    others = [create_string("We close in May.", "footer"), *read_nav("We close in May: a.md")]

    assert pair(old, others) == {}
    new = [create_string("We close in June."), create_string("We close early in May.")]
    assert pair(old, new) == {"We close early in May.": "We close in May."}


@pytest.mark.parametrize(
    ("old", "new", "pairs"),
    [
        ({"storage": "Storage"}, {"storage": "Disks and volumes"}, {"Disks and volumes": "Storage"}),
        ({"": "Core", "apps": "Core"}, {"": "Core", "apps": "Workloads"}, {"Workloads": "Core"}),
        ({"storage": "Storage"}, {"apps": "Workloads"}, {}),
        ({"storage": "Storage"}, {"storage": "Storage", "apps": "Storage apps"}, {}),
    ],
)
def test_the_title_of_a_group_is_known_by_that_group(old, new, pairs):
    assert pair(extract_group_titles(old), extract_group_titles(new)) == pairs


@pytest.mark.parametrize("template", ["templates/resource.md.j2", "templates/theme/main.html"])
def test_a_string_of_a_template_goes_to_a_similar_one_but_not_to_a_title(template):
    def extract(text):
        return extract_ui_messages([(template, f"{{{{ _('{text}') }}}}")])

    assert pair(extract("Ask the team."), extract("Ask the API team.")) == {"Ask the API team.": "Ask the team."}
    assert pair(extract("Ask the team."), extract("Read the guide.")) == {}
    assert pair(extract("Storage"), extract_group_titles({"storage": "Storage API"})) == {}
