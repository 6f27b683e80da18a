"""The template context matches its guide, and templates can use gettext."""

import re

import pytest
from apiglot.document import nodes
from apiglot.errors import RenderError
from apiglot.i18n.extraction.messages import extract_ui_messages
from apiglot.i18n.po.files import read_po
from apiglot.i18n.translations import Translations
from apiglot.writers.exports.hugo import HugoPage
from apiglot.writers.overrides import OverrideEnvironment
from apiglot.writers.pages.mkdocs import MkDocsWriter
from apiglot.writers.pages.template_context import PageMarkdown
from apiglot.writers.sandbox import Sandbox
from apiglot.writers.templates import create_environment, render_template

from tests.support.guide_runner import blocks, parse_blocks
from tests.support.paths import ROOT
from tests.writers.fixture import PAGE, document_of, outline, render, to_html
from tests.writers.guide import list_attributes, list_helpers

GUIDE = (ROOT / "docs/en/guides/templates.md").read_text(encoding="utf-8")
EXAMPLES = {block.title: block.text for block in parse_blocks(GUIDE) + blocks("customizing")}
TERM = EXAMPLES["templates/parts/term.md.j2"]
OVERRIDE = """\
{%- from 'parts/facts.md.j2' import facts -%}
{% macro entry(md, entry) %}
{{ md.code(entry.name) }} {{ md.type(entry.type) }} {{ md.phrase(entry.required or '') }} \
{{ md.badges(entry.details.badges) }}
{{ md.attr(entry.anchor) }}

{{ md.body(entry.details) }}

{{ facts(md, entry.details) }}
{% endmacro %}
"""
STRINGS = EXAMPLES["In resource.md.j2"]
CATALOG = r"""
msgid ""
msgstr ""
"Content-Type: text/plain; charset=UTF-8\n"
"Plural-Forms: nplurals=3; plural=n%10==1 && n%100!=11 ? 0 : n%10>=2 && n%10<=4 && (n%100<12 || n%100>14) ? 1 : 2;\n"

msgid "{count} field"
msgid_plural "{count} fields"
msgstr[0] "{count} поле"
msgstr[1] "{count} поля"
msgstr[2] "{count} полів"

msgid "%(num)s field"
msgid_plural "%(num)s fields"
msgstr[0] "%(num)s поле"
msgstr[1] "%(num)s поля"
msgstr[2] "%(num)s полів"

msgctxt "verb"
msgid "List"
msgstr "Перелічити"

msgid "Broken %(x)s"
msgstr "Зламано %(y)s % d"
"""


def evaluate(source, **context):
    translations = Translations("uk", [read_po(CATALOG.encode(), "ui.po", "ui", "uk")])
    return create_environment((), translations).from_string(source).render(**context)


@pytest.mark.parametrize(
    "source",
    [
        "{{ ngettext('{count} field', '{count} fields', n) }}",
        "{{ ngettext('%(num)s field', '%(num)s fields', n) }}",
        "{% trans num=n %}\n  {{ num }}\n  field\n{% pluralize %}\n  {{ num }} fields\n{% endtrans %}",
    ],
)
def test_plurals_follow_the_catalog_and_are_extracted_under_the_same_msgid(source):
    (message,) = extract_ui_messages([("t.md.j2", source)])

    assert ["1 поле", "3 поля", "11 полів", "21 поле"] == [evaluate(source, n=n) for n in (1, 3, 11, 21)]
    assert f'msgid "{message.msgid}"\nmsgid_plural "{message.msgid_plural}"' in CATALOG


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("{{ _('25% done') }}", "25% done"),
        ("{% trans %}25% done{% endtrans %}", "25% done"),
        ("{% trans x=5 %}{{ x }}% done{% endtrans %}", "5% done"),
        ("{% trans a_b='<script>' %}Hi {{ a_b }}{% endtrans %}", "Hi &lt;script>"),
        ("{% trans 'verb' %}List{% endtrans %}", "Перелічити"),
        ("{% trans x=1 %}Broken {{ x }}{% endtrans %}", "Зламано %(y)s % d"),
        ("{% trans num=9, n=1 %}{{ num }} cup{% pluralize n %}{{ num }} cups{% endtrans %}", "9 cup"),
        ("{{ npgettext('tea', '{count} cup', '{count} cups', 2) }}", "2 cups"),
    ],
)
def test_ui_strings_are_filled_and_escaped(source, expected):
    assert expected == evaluate(source)


def test_every_documented_helper_exists():
    site, exports = list_helpers(GUIDE)

    assert "phrase" in site
    assert site <= set(dir(PageMarkdown))
    assert "paragraphs" in exports
    assert exports <= set(dir(HugoPage))


def test_every_documented_attribute_exists():
    for name, attributes in list_attributes(GUIDE).items():
        assert attributes <= set(dir(getattr(nodes, name))), name


def test_an_override_shows_fields_as_paragraphs(tmp_path):
    (tmp_path / "parts").mkdir()
    (tmp_path / "parts/entry.md.j2").write_text(OVERRIDE, encoding="utf-8")
    document = document_of(outline())
    field = to_html(render(document, "site", tmp_path)[PAGE], "site").get_element_by_id("KettleSpec-retries")

    assert ("p", ["retries", "integer", "default", "37"]) == (field.tag, field.text_content().split())


def test_the_strings_in_the_guide_are_filled_in():
    document = document_of(outline())

    assert "Ask the owners of Kettle.\n3 operations\nThis page has 3 types." == evaluate(
        STRINGS, page=document.page(PAGE)
    )


def override(folder, name, source):
    (folder / name).parent.mkdir(exist_ok=True)
    (folder / name).write_text(source, encoding="utf-8")
    return folder


@pytest.mark.parametrize("form", ["site", "copy"])
def test_the_short_override_in_the_guide_reorders_a_field(tmp_path, form):
    page = render(document_of(outline()), form, override(tmp_path, "parts/term.md.j2", TERM))[PAGE]

    assert len(TERM.splitlines()) < 10
    assert "retries default 37 integer" in to_html(page, form).text_content()


def test_the_copy_follows_a_page_override_and_has_no_mkdocs_syntax(tmp_path):
    head = '{{ md.page_front_matter(page) }}\n# Ours {{ md.attr("top") }}\n\n'
    source = head + '??? more "Title"\n\n    Text.\n    { .facts }\n'

    page = render(document_of(outline()), "copy", override(tmp_path, "resource.md.j2", source))[PAGE]

    assert "# Ours\n\nTitle\n\nText.\n" == page


def render_with(folder, templates, kind=OverrideEnvironment):
    for name, text in templates.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    document = document_of(outline())
    jinja = create_environment((folder / "templates", ROOT / "templates"), document.locale.translations, kind)
    return MkDocsWriter(document, jinja).render_page(PAGE)


def test_a_built_in_template_that_extends_itself_gets_advice(tmp_path):
    (tmp_path / "page.md.j2").write_text("{% extends 'page.md.j2' %}")
    jinja = create_environment((tmp_path, tmp_path), document_of(outline()).locale.translations)

    with pytest.raises(RenderError, match=r"page.md.j2:1: the template extends.*edit them in place"):
        render_template(jinja, "page.md.j2", PAGE)


@pytest.mark.parametrize("kind", [OverrideEnvironment, Sandbox])
def test_an_override_builds_on_the_built_in_template_of_its_name(tmp_path, kind):
    page, part = "templates/resource.md.j2", "templates/parts/example.md.j2"
    # An owner may have put text into the built-in footer, or after it.
    built_in = (ROOT / page).read_text(encoding="utf-8")
    marked = re.sub(r"(?s)\{% block footer %\}.*?\{% endblock.*?%\}", "FOOTER", built_in)
    above, below = render_with(tmp_path, {page: marked}, kind).split("FOOTER")

    extended = render_with(tmp_path, {page: EXAMPLES[page]}, kind)
    wrapped = render_with(tmp_path, {part: EXAMPLES[part]}, kind)

    assert extended.startswith(above)
    footer = extended.removeprefix(above).removesuffix(below.lstrip())
    assert footer.strip() == "## Help {#help}\n\nAsk the platform team about this resource."
    before, after = wrapped.split("Save it as a file, and apply it with `kubectl apply -f`.")
    assert (before + after).split() == extended.split()


@pytest.mark.parametrize("kind", [OverrideEnvironment, Sandbox])
@pytest.mark.parametrize("call", ["_('Ask {name}.').format(name=1)", "pgettext('verb', 'Ask {}.').format(1)"])
def test_format_on_a_translated_string_gets_advice(tmp_path, kind, call):
    with pytest.raises(RenderError, match=r"^templates/resource.md.j2:2: \.format\(\) cannot .* name=value"):
        render_with(tmp_path, {"templates/resource.md.j2": "\n{{ " + call + " }}"}, kind)


def test_an_anchor_that_opens_a_comment_is_explained_at_its_line(tmp_path):
    with pytest.raises(RenderError, match=r"^templates/parts/example.md.j2:2: .*md.attr"):
        render_with(tmp_path, {"templates/parts/example.md.j2": "\n## Help {#help}\n"})
