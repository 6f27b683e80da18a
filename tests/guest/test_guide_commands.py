"""The commands of a project that translates the guides of the site that embeds it."""

import json
import shutil

import polib
import pytest
from apiglot.config import parse_config
from apiglot.workspace.guides.files import choose_locale

from tests.guest.guide_hosts import FEES, adopt, apiglot, follow, read_catalogs, read_steps, translate
from tests.guest.hosts import read_page, run, write_files
from tests.support.command_line import run_apiglot

pytestmark = pytest.mark.slow
I18N = "  - i18n: {docs_structure: %s, languages: [{locale: en, name: En, default: true}, {locale: uk, name: Uk}]}\n"
UK = "theme: {name: material, language: uk}\n"
HOURS = "# Години\n\nЦе ще чекає на переклад.\n"


@pytest.fixture
def host(once, tmp_path):
    def create(root):
        run(root, "git", "init", "--quiet")
        adopt(root)
        translate(root, {"Run `loan renew` in time.": "Вчасно виконайте `loan renew`."})
        follow(root, read_steps("per-language")[:1])
        apiglot(root, "sync")
        run(root, "git", "add", "--all")
        run(root, "git", "commit", "--quiet", "--message", "Start")

    return shutil.copytree(once("guide-host", create)[0], tmp_path / "host")


def append(file, text):
    file.write_text(file.read_text(encoding="utf-8") + text, encoding="utf-8")


def find_entry(root, msgid):
    return polib.pofile(str(root / "l10n/locales/uk/LC_MESSAGES/own_pages.po")).find(msgid)


def test_no_command_speaks_of_a_reference(host):
    write_files(host, {"docs/guides/fees.md": FEES.replace("a coin", "two coins")})
    commands = [["check"], ["sync"], ["check"], ["stats"], ["update"], ["diff", "HEAD"], ["generate"], ["build"]]

    results = [apiglot(host, *command, exit_code=None) for command in commands]

    assert [1, 0, 0, 0, 0, 0, 0, 3] == [result.exit_code for result in results]
    assert [] == [line for result in results for line in result.output.splitlines() if "reference" in line.lower()]
    assert "100 %" not in results[3].output.splitlines()[1]


@pytest.mark.parametrize(
    ("files", "cause"),
    [
        ({"mkdocs.yml": "site_name: Library\n"}, "no mkdocs.yml or zensical.toml in, above or beside"),
        ({"mkdocs.yml": "INHERIT: a.yml\nplugins: [apiglot: {project: l10n}]\n", "a.yml": UK}, "list uk first"),
        ({"mkdocs.yml": "plugins: [\n"}, "../mkdocs.yml:2: is not valid YAML"),
        ({"mkdocs.uk.yml": "theme: [\n"}, "../mkdocs.uk.yml:2: is not valid YAML"),
        ({"zensical.toml": '[project.markdown_extensions]\n"apiglot.guest".project = "l10n"\n'}, "zensical.toml and"),
        ({"web/mkdocs.yml": "plugins: [apiglot: {project: ../l10n}]\n"}, "and ../web/mkdocs.yml name this project"),
        ({"mkdocs.uk.yml": "INHERIT: mkdocs.yml\ndraft_docs: !ENV DRAFTS\n"}, "`draft_docs` in mkdocs.uk.yml"),
        ({"mkdocs.yml": "INHERIT: !ENV BASE\nplugins: [apiglot: {project: l10n}]\n"}, "`exclude_docs` in mkdocs.yml"),
    ],
)
def test_sync_stops_and_archives_nothing_unless_it_knows_the_published_pages(host, files, cause):
    write_files(host, files)
    before = read_catalogs(host)

    assert cause in apiglot(host, "sync", exit_code=3).output
    assert cause in apiglot(host, "check", exit_code=1).output
    assert before == read_catalogs(host)


def test_the_doc_diff_does_not_choose_between_two_sites_either(host):
    write_files(host, {"web/mkdocs.yml": "plugins: [apiglot: {project: ../l10n}]\n"})

    assert "needs one site" in apiglot(host, "diff", "HEAD", exit_code=3).output


@pytest.mark.parametrize(
    ("name", "settings"),
    [
        ("mkdocs.uk.yml", "INHERIT: mkdocs.yml\nexclude_docs: annex.md\n"),
        ("public.yml", "site_name: Library\ndraft_docs: annex.md\n"),
        ("config/public.yml", "docs_dir: ../docs\nexclude_docs: annex.md\n"),
        ("mkdocs.ci.yml", "docs_dir: !ENV [PAGES, docs]\nexclude_docs: annex.md\n"),
    ],
)
def test_a_page_that_any_configuration_withholds_reaches_no_catalog(host, name, settings):
    write_files(host, {name: settings, "docs/guides/annex.md": "A secret annex.\n", "docs/guides/new.md": "News.\n"})

    output = apiglot(host, "sync").output

    assert f"../{name} withholds guides/annex.md, so no language translates it" in output
    assert "News." in read_catalogs(host)
    assert "secret" not in read_catalogs(host)


def test_other_sites_and_files_nearby_change_nothing(host):
    files = {
        "example/mkdocs.yml": "exclude_docs: '*.md'\n",
        "broken/mkdocs.yml": "theme: [\n",
        "manifests.yaml": "site_name: a\n---\nsite_name: b\n",
    }
    write_files(host, files)

    assert "up to date" in apiglot(host, "sync").output


def test_a_site_that_moves_beside_the_project_keeps_its_translations(host):
    (host / "website").mkdir()
    for name in ("docs", "mkdocs.yml", "mkdocs.uk.yml"):
        (host / name).rename(host / "website" / name)
    config = host / "website/mkdocs.yml"
    config.write_text(config.read_text(encoding="utf-8").replace("project: l10n", "project: ../l10n"), encoding="utf-8")

    run_apiglot("sync", cwd=host / "l10n")

    entry = find_entry(host, "Loans are free.")
    assert ("Позики безплатні.", False) == (entry.msgstr, entry.fuzzy)
    assert "../website/docs/guides/fees.md" in entry.comment


def test_a_translation_follows_a_page_that_moves_and_gets_its_new_link(host):
    (host / "docs/guides/start").mkdir()
    (host / "docs/index.md").rename(host / "docs/guides/start/index.md")
    write_files(host, {"docs/guides/start/index.md": "# Library\n\nSee [the fees](../fees.md#late-returns).\n"})

    apiglot(host, "sync")

    entry = find_entry(host, "See [the fees](../fees.md#late-returns).")
    assert ("Див. [тарифи](../fees.md#late-returns).", False) == (entry.msgstr, entry.fuzzy)


@pytest.mark.parametrize(
    ("layout", "file"),
    [
        ("suffix", "docs/guides/hours.uk.md"),
        ("folder", "docs/uk/guides/hours.md"),
        ("", "docs/guides/hours.uk.md"),
        ("", "docs/uk/guides/hours.md"),
    ],
)
def test_a_translated_file_is_harvested_and_accepted_by_its_path(host, layout, file):
    if layout:
        append(host / "mkdocs.yml", I18N % layout)
    else:
        append(host / "mkdocs.yml", "draft_docs: /uk/\n")
    write_files(host, {file: HOURS})

    apiglot(host, "harvest", "--locale", "uk", "docs")
    assert find_entry(host, "This awaits a translation.").fuzzy
    apiglot(host, "update", "--accept", file, "--unverified")
    apiglot(host, "sync")

    entry = find_entry(host, "This awaits a translation.")
    assert ("Це ще чекає на переклад.", False) == (entry.msgstr, entry.fuzzy)
    assert find_entry(host, "Це ще чекає на переклад.") is None


def test_a_language_without_built_in_labels_is_asked_only_for_those_of_guides(host):
    settings = host / "l10n/apiglot.yml"
    settings.write_text(settings.read_text(encoding="utf-8").replace("[en, uk]", "[en, uk, sv]"), encoding="utf-8")

    apiglot(host, "sync")

    labels = [entry.msgid for entry in polib.pofile(str(host / "l10n/locales/sv/LC_MESSAGES/ui.po"))]
    assert {"Prices", "Translate this page"} <= set(labels)
    assert [] == [label for label in labels if "reference" in label or "manifest" in label]


def test_a_language_with_its_own_docs_dir_keeps_its_pages_and_can_harvest_them(host):
    append(host / "mkdocs.uk.yml", "docs_dir: docs-uk\nnav: [guides/hours.md]\n")
    write_files(host, {"docs-uk/guides/hours.md": HOURS})

    apiglot(host, "sync")
    run(host, "mkdocs", "build", "--strict", "-f", "mkdocs.uk.yml")

    assert find_entry(host, "This awaits a translation.") is None
    assert [] == read_page(host / "site", "uk/guides/hours").xpath("//article//*[@lang='en']")
    apiglot(host, "harvest", "--locale", "uk", "docs-uk")
    assert "Це ще чекає на переклад." == find_entry(host, "This awaits a translation.").msgstr


@pytest.mark.parametrize(
    ("language", "locales", "chosen"),
    [("pt", "pt-PT, pt-BR", "pt-PT"), ("pt_BR", "pt-PT, pt-BR", "pt-BR"), ("en", "en-GB, en-US", "en-GB")],
)
def test_a_language_that_could_be_the_source_is_the_source(language, locales, chosen):
    assert chosen == choose_locale(language, parse_config(f"locales: [{locales}]"))


def test_accept_takes_the_path_of_an_original(host):
    catalog = polib.pofile(str(host / "l10n/locales/uk/LC_MESSAGES/own_pages.po"), wrapwidth=0)
    catalog.find("Library").fuzzy = catalog.find("Fees").fuzzy = True
    catalog.save()

    apiglot(host, "update", "--accept", "docs/index.md")

    assert [False, True] == [find_entry(host, title).fuzzy for title in ("Library", "Fees")]


def test_the_doc_diff_has_a_language_that_only_another_configuration_builds(host):
    translate(host, {"Loans are free.": ""})

    result = apiglot(host, "diff", "HEAD", "--format", "json", exit_code=1)

    assert "Loans are free." in json.dumps(json.loads(result.stdout))


def test_the_doc_diff_shows_and_counts_a_reworded_guide_before_sync(host):
    write_files(host, {"docs/guides/fees.md": FEES.replace("a coin", "two coins")})

    report = json.loads(apiglot(host, "diff", "HEAD", "--format", "json").stdout)

    pages = {(page["locale"], page["src_uri"], *page["causes"]) for page in report["page_diff"]["pages"]}
    assert {("en", "guides/fees.md", "guide"), ("uk", "guides/fees.md", "guide")} == pages
    assert "two coins" in report["page_diff"]["passages"][0]["after"]
    assert [1] == [impact["fuzzy"]["messages"] + impact["new"]["messages"] for impact in report["translations"]]
    assert [] == report["page_diff"]["not_compared"]


def test_check_finds_a_lost_link_that_an_included_file_defines(host):
    config = host / "mkdocs.yml"
    snippets = "  - admonition\n  - pymdownx.snippets: {auto_append: [links.md]}\n"
    config.write_text(config.read_text(encoding="utf-8").replace("  - admonition\n", snippets), encoding="utf-8")
    write_files(host, {"links.md": "[map]: https://example.org/\n", "docs/guides/way.md": "Look at the [map] first.\n"})
    apiglot(host, "sync")
    translate(host, {"Look at the [map] first.": "Спершу погляньте на [мапу]."})

    assert "the link [map] is missing" in apiglot(host, "check", exit_code=None).output
