"""The titles in `nav`, the strings of overrides and the API's title reach translators, and then readers."""

import json
import shutil

import lxml.html
import pytest
from apiglot import Project

from tests.commands.loaded_modules import list_loaded_modules
from tests.i18n.projects import LOWERED_CHECKS, configure, edit_entry, read_entries, run
from tests.support.installed_commands import serving, wait_for_text
from tests.support.site_texts import NAV, TITLE, announce, create_site, edit, list_msgids, set_nav, translate
from tests.support.small_sources import snapshot, write

pytestmark = pytest.mark.slow

IN_NAV, IN_THEME = "title in nav", "theme override"
TITLES = ["Home", "Guides", "Money", "Fees", "Rides", "Forum"]
OVERVIEW = "reference/operations/about-city-bike-rental/"
SOURCE_OUTPUT = {"format": "source", "folder": "out/{locale}.json"}


@pytest.fixture(scope="module")
def synced(tmp_path_factory):
    return create_site(tmp_path_factory.mktemp("bikes"), "en,ja")


@pytest.fixture
def project(synced, tmp_path):
    return shutil.copytree(synced, tmp_path / "bikes")


def read_page(project, url="fees/"):
    return lxml.html.fromstring((project / "site/ja" / url / "index.html").read_text(encoding="utf-8"))


def build(project):
    run(project, "build", "--strict", "--locale", "ja")
    return read_page(project)


def list_texts(page, name):
    return [" ".join(element.text_content().split()) for element in page.find_class(name)]


def read_total(project):
    return json.loads(run(project, "stats", "--format", "json"))["locales"][0]["total"]


def count_uncounted(project):
    (backlog,) = Project.load(project).import_and_update(if_present=True).backlogs
    return backlog.uncounted


def test_the_messages_are_listed_but_not_counted(project):
    assert list_msgids(project, "ja", IN_NAV) == TITLES
    assert count_uncounted(project) == 8
    listed = {line.partition(": ")[2] for line in run(project, "stats", "--next", "999").splitlines()}
    assert listed >= {*TITLES, TITLE, "We close in May."}
    total = read_total(project)

    translate(project, "ja", {"Fees": "料金", TITLE: "貸自転車", "We close in May.": "五月は休業です。"})

    assert count_uncounted(project) == 5
    assert read_total(project) == total


def test_only_an_update_reads_the_files_and_it_moves_no_entry_of_the_api(project):
    common = project / "locales/ja/LC_MESSAGES/common.po"
    translate(project, "ja", {"Fees": "料金"})
    run(project, "sync")
    before = common.read_bytes()
    set_nav(project, "[index.md, List rides: fees.md]")
    announce(project, "{{ _('Rides') }} {{ _('Printable view') }}")

    assert "msgid-unknown" not in run(project, "check")
    run(project, "generate", "--check")
    run(project, "update")

    assert list_msgids(project, "ja", IN_NAV) == ["List rides"]
    assert list_msgids(project, "ja", IN_NAV, "archive") == ["Fees"]
    assert list_msgids(project, "ja", IN_THEME) == ["Rides"]
    assert common.read_bytes() == before


def test_a_translated_title_runs_no_macro(project):
    edit(project / "mkdocs.yml", "\nplugins:\n", "\nplugins:\n  macros: {}\n")
    translate(project, "ja", {"Fees": "料金 {{ not false }}"})

    assert build(project).findtext(".//title").startswith("料金 {{ not false }}")


def test_titles_are_plain_text(project):
    titles = ("<code>curl</code>", "!ENV [NO_SUCH_NAME, Beta] ", "Q&amp;A", "R&amp;D", "'{id} 5%'", "2024", "Fees")
    set_nav(project, "".join(f"\n  - {title}: https://example.org/" for title in titles))
    run(project, "sync")
    assert list_msgids(project, "ja", IN_NAV) == ["Q&A", "R&D", "{id} 5%", "2024", "Fees"]
    translate(project, "ja", {"Q&A": "問&答", "{id} 5%": "{key} 5%", "2024": "2024年"})
    run(project, "check", "--only", "catalogs")
    translate(project, "ja", {"Fees": "<b>料金</b>"})

    shown = list_texts(build(project), "md-tabs__link")

    assert shown == ["curl", "Beta", "問&答", "R&D", "{key} 5%", "2024年", "<b>料金</b>"]


def test_a_reworded_label_in_a_copied_partial_stays_translated_until_it_gets_its_own_translation(project):
    announce(project, "{{ _('New only') }}")
    assert list_texts(build(project), "md-banner") == ["「追加」バッジ付き"]

    run(project, "sync")
    assert list_texts(build(project), "md-banner") == ["「追加」バッジ付き"]

    translate(project, "ja", {"New only": "新規のみ"})
    assert list_texts(build(project), "md-banner") == ["新規のみ"]


def test_hooks_see_the_written_titles_and_no_label_is_borrowed(project):
    hook = """
from mkdocs.plugins import event_priority

@event_priority(-100)
def on_nav(nav, **_):
    nav.items = [item for item in nav.items if item.title != "Guides"]

def on_page_markdown(markdown, page, config, **_):
    return f"{page.title} {list(config.nav[1])}\\n{{ .seen }}"  if page.url == "fees/" else markdown
"""
    write(project, {"hook.py": hook, "mkdocs.ja.yml": "hooks: [hook.py]"})
    translate(project, "ja", {"Guides": "案内", "Fees": "料金", "Forum": "広場"})

    page = build(project)

    assert list_texts(page, "md-tabs__link") == ["Home", "Rides", "広場"]
    assert list_texts(page, "seen") == ["料金 ['Guides']"]


def test_a_language_keeps_its_own_nav(project):
    translate(project, "ja", {"Fees": "料金"})
    write(project, {"mkdocs.ja.yml": "nav: [表紙: index.md, Fees: fees.md]"})
    assert list_texts(build(project), "md-tabs__link") == ["表紙", "Fees"]
    configure(project, locales=["en", "ja", "uk"])

    run(project, "sync")

    assert (list_msgids(project, "ja", IN_NAV), list_msgids(project, "uk", IN_NAV)) == ([], TITLES)
    run(project, "check", "--only", "catalogs")


@pytest.mark.parametrize(
    ("name", "content", "warns"),
    [
        ("mkdocs.yml", b"nav: [", True),
        ("mkdocs.yml", b"nav: !ENV NAV\ntheme: {custom_dir: !ENV THEME}", False),
        ("overrides/main.html", b"{{ _('New') }} {% unknown %}", True),
        ("overrides/main.html", b"{{ _('Caf\xe9') }}", True),
        ("overrides/card.html", b"{{#each rides}}{{/each}}", False),
    ],
)
def test_an_unreadable_file_keeps_its_messages(project, name, content, warns):
    before = snapshot(project / "locales")
    (project / name).write_bytes(content)

    assert (f"warning: {name}" in run(project, "sync")) == warns
    assert snapshot(project / "locales") == before


def test_sync_loads_neither_mkdocs_nor_hooks(project):
    (project / "docs/en/fees.md").unlink()
    write(project, {"hook.py": "raise SystemExit(9)"})
    set_nav(project, "[Start: index.md]\nhooks: [hook.py]")

    assert "mkdocs" not in list_loaded_modules(project, "sync")
    assert list_msgids(project, "ja", IN_NAV) == ["Start"]


def test_the_settings_of_a_host_site_give_no_messages(project):
    configure(project, site=False)
    run(project, "update")

    assert list_msgids(project, "ja", IN_NAV) + list_msgids(project, "ja", IN_THEME) == []


@pytest.mark.parametrize("is_new_style", [False, True])
def test_every_gettext_form_is_translated_and_a_tolerated_mistake_shows_the_source(project, is_new_style):
    forms = {
        "{% trans %}\n  We close\n  soon.\n{% endtrans %}": "<i>休業</i>",
        "{% trans who='A&B' %}Sale for {{ who }}{% endtrans %}": "A&B 50% off",
        "{% trans n=2 %}{{ n }} bike{% pluralize %}{{ n }} bikes{% endtrans %}": "2台",
        "{{ pgettext('month', 'May') }}": "五月",
        "{{ pgettext('month', '<b>June</b>') }}": "June",
        "{% do [].append(1) %}{{ _('Until {day}', day=3) }}": "3まで",
        "{% trans who='you' %}Hello {{ who }}{% endtrans %}": "Hello you",
        "{{ _('Bye {who}').format(who='you') }}": "Bye you",
        "{% trans %}Now 20% off{% endtrans %}": "20%引き",
        "{% trans %}Now 30% off{% endtrans %}": "Now 30% off",
        "{% trans n=3 %}{{ n }} van{% pluralize %}{{ n }} vans{% endtrans %}": "3 vans",
        "{% trans 'bar' who='Ann' %}Open for {{ who }}{% endtrans %}": "Annに開く",
        "{% trans 'bar' who='Ann' %}Shut for {{ who }}{% endtrans %}": "Shut for Ann",
        "{% trans 'bar' who='Ann' %}Ask {{ who }}{% endtrans %}": "Ask Ann",
        "{% for n in [2] %}{{ npgettext('bar', 'A cup', 'Cups', n) }}{% endfor %}": "Cups",
        "{{ _('See %(who)s') % {'who': 'Ann'} }}": "See Ann",
    }
    announce(project, "".join(f'<p class="form">{form}</p>' for form in forms))
    hook = f"""
from mkdocs.plugins import event_priority

@event_priority(100)
def on_env(env, **_):
    env.add_extension("jinja2.ext.do")
    env.install_null_translations(newstyle={is_new_style})
"""
    write(project, {"hook.py": hook, "mkdocs.ja.yml": "hooks: [hook.py]"})
    run(project, "sync")
    run(project, "check", "--only", "catalogs")
    texts = {"We close soon.": "<i>休業</i>", "Sale for %(who)s": "%(who)s 50% off", "%(n)s bike": "%(n)s台"}
    texts |= {"Now 20% off": "20%引き", "Open for %(who)s": "%(who)sに開く"}
    mistakes = {"Hello %(who)s": "%(dare)s", "Ask %(who)s": "%(dare)s", "Bye {who}": "{dare}"}
    translate(project, "ja", {**texts, **mistakes, "May": "五月", "Until {day}": "{day}まで"})
    assert "placeholder-unknown" in run(project, "check", "--only", "catalogs", code=1)
    run(project, "build", "--locale", "ja", code=1)
    configure(project, checks=LOWERED_CHECKS)

    run(project, "build", "--locale", "ja")

    assert list_texts(read_page(project), "form") == list(forms.values())


@pytest.mark.parametrize(("folder", "counted"), [("templates/theme", 1), ("templates/overrides", 0), ("a b/theme", 0)])
def test_a_string_has_one_entry_and_counts_only_in_the_theme_of_the_templates(project, folder, counted):
    before = read_total(project)["messages"]
    edit(project / "mkdocs.yml", "custom_dir: overrides", f"custom_dir: {folder}")
    announce(project, "{{ _('Open daily.') }}", folder)

    run(project, "sync")

    assert (project / "locales/ja/LC_MESSAGES/ui.po").read_text(encoding="utf-8").count("Open daily.") == 1
    assert read_total(project)["messages"] == before + counted
    run(project, "check", "--only", "catalogs")


def test_pages_show_the_translated_title_of_the_api_at_its_url_and_anchor(project):
    configure(project, outputs=[{"format": "markdown", "folder": "out/{locale}"}])
    write(project, {"docs/ja/index.md": "---\ngroups: true\n---\n# 表紙\n\nようこそ。\n"})
    build(project)
    assert dict(read_page(project, OVERVIEW).find(".//h1").attrib) == {"id": "city-bike-rental"}
    translate(project, "ja", {TITLE: "[貸自転車](https://example.org/)"})
    run(project, "sync")

    build(project)

    for url in (OVERVIEW, ""):
        assert read_page(project, url).get_element_by_id("city-bike-rental").text == "貸自転車"
    assert [name for name, content in snapshot(project / "site/ja").items() if TITLE.encode() in content] == []
    exported = b"".join(snapshot(project / "out/ja").values()).decode()
    assert '# 貸自転車\n\n<a id="city-bike-rental"></a>' in exported


def test_an_override_of_the_overview_keeps_the_anchor_of_the_title(project):
    template = "{{ md.front_matter(page.title, page.blocks) }}\n{{ md.heading(page.title, 1) }}\n\nOurs.\n"
    write(project, {"templates/overview.md.j2": template})
    translate(project, "ja", {TITLE: "貸自転車"})

    run(project, "generate")

    page = (project / "docs/ja" / OVERVIEW).with_suffix(".md").read_text(encoding="utf-8")
    assert "# 貸自転車 {#city-bike-rental}\n\nOurs." in page


@pytest.mark.parametrize(
    ("title", "option", "anchor"),
    [
        ("Café rental", "slugify: !!python/object/apply:pymdownx.slugs.slugify {}", "Café-rental"),
        (TITLE, "separator: _", "city_bike_rental"),
        ("Прокат", "", "_1"),
    ],
)
def test_a_translated_title_has_the_anchors_that_the_site_gives_to_the_original(project, title, option, anchor):
    edit(project / "bikes.json", TITLE, title)
    edit(project / "mkdocs.yml", "toc_depth: 3", option)
    home = f"---\ngroups: true\n---\n# {title}\n\n```sh\n# {title}\n```\n"
    write(project, {"docs/en/index.md": home, "docs/ja/index.md": home})
    run(project, "sync")
    translate(project, "ja", {title: "貸自転車"})

    build(project)

    [overview] = project.glob("docs/ja/reference/operations/about-*.md")
    assert read_page(project, f"reference/operations/{overview.stem}").get_element_by_id(anchor).text == "貸自転車"
    headings = read_page(project, "").xpath("//article//h1 | //article//h2")[:2]
    second = "_2" if anchor == "_1" else f"{anchor}_1"
    assert [(heading.text, heading.get("id")) for heading in headings] == [(title, anchor), ("貸自転車", second)]


def test_sync_names_the_files_of_untranslated_titles_but_not_of_drafts(project):
    translate(project, "ja")
    run(project, "sync")
    set_nav(project, f"{NAV}  - Blog: https://blog.example.org/")
    edit(project / "locales/ja/LC_MESSAGES/ui.po", f'msgctxt "{IN_NAV}"', f'#, fuzzy\nmsgctxt "{IN_NAV}"')

    assert run(project, "sync").splitlines()[-1] == "ja: 1 message to translate in locales/ja/LC_MESSAGES/ui.po"
    assert run(project, "sync") == "up to date; ja: 100% translated\n"


def test_a_source_output_shares_the_title_and_counts_it(project):
    translate(project, "ja", {TITLE: "貸自転車"})
    assert read_total(project)["translated"] == 0
    configure(project, outputs=[SOURCE_OUTPUT])

    run(project, "sync")

    assert read_total(project)["translated"] == 1
    for name in ("out/ja.json", "docs/ja/reference/index.md"):
        assert "貸自転車" in (project / name).read_text(encoding="utf-8")


def test_sync_names_a_translated_starter_once_the_original_is_written(project):
    write(project, {"docs/ja/index.md": "# 表紙\n\n私の訳。\n"})
    assert "checksum" not in run(project, "sync")
    write(project, {"docs/en/index.md": "# Bikes\n\nWe close in May.\n"})

    [line] = (line for line in run(project, "sync").splitlines() if "docs/ja/index.md has no checksum" in line)

    write(project, {"docs/ja/index.md": f"---\n{line.split('`')[1]}\n---\n# 表紙\n\n五月は休業です。\n"})
    assert "index.md" not in run(project, "sync")


def test_harvest_advises_what_to_do_if_other_translations_are_in_the_way(project):
    def harvest(word, *options):
        text = (project / "bikes.json").read_text(encoding="utf-8")
        for number, english in enumerate((TITLE, "Rent a bike.", "List rides", "No rides.")):
            text = text.replace(english, word * (number + 2))
        write(project, {f"{word}/bikes.json": text})
        return run(project, "harvest", "--locale", "ja", project / word / "bikes.json", *options)

    assert "not taken" not in harvest("甲", "--accept") + harvest("甲")
    assert "To take one, empty its msgstr and harvest again" in harvest("乙")

    edit_entry(project, "ja", "List rides", "common", msgstr="")
    harvest("乙", "--accept")
    assert "乙乙乙乙" == read_entries(project, "ja", "common")["List rides"].msgstr

    assert "To take all of a PO file, delete it and harvest again" in harvest("乙")
    for file in project.glob("locales/ja/LC_MESSAGES/*.po"):
        file.unlink()
    assert "not taken" not in harvest("乙", "--accept")


def test_the_preview_follows_the_catalogs(project):
    with serving("apiglot", "serve", "--locale", "ja", "--port", "{port}", cwd=project) as url:
        wait_for_text(f"{url}ja/fees/", "We close in May.")

        translate(project, "ja", {"Money": "お金", "We close in May.": "休業"})
        wait_for_text(f"{url}ja/fees/", "お金")
        wait_for_text(f"{url}ja/fees/", "休業")

        common = project / "locales/ja/LC_MESSAGES/common.po"
        edit(common, f'"{TITLE}"\nmsgstr ""', f'"{TITLE}"\nmsgstr "貸自転車"')
        wait_for_text(f"{url}ja/reference/operations/rides/", "貸自転車")
