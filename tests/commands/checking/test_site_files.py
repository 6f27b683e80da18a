"""`check` knows which files each language publishes, and warns about those that pages and settings name in vain."""

from pathlib import Path

import pytest

from tests.commands.checking.site_inputs import BASE, HOOK, HOOKS, PAGE_HOOK, PROJECT, check
from tests.support.command_line import Apiglot
from tests.support.small_sources import write

FALLBACK = {"apiglot.yml": "locales: [en, uk]\npage_fallback: true\n"}
LOGO = {"mkdocs.yml": BASE.replace("name: material", "name: material, logo: assets/logo.svg")}
COPYING_HOOK = "import shutil\n\ndef on_post_build(config):\n    shutil.copytree('docs/assets', config.site_dir)\n"


def test_a_translated_page_may_link_to_the_pages_and_images_of_the_source(tmp_path: Path):
    files = {"docs/en/fees.md": "# Fees\n", "docs/en/a.svg": "", "docs/uk/a.md": "[a](fees.md)\n![b](a.svg)\n[c](c.md)"}
    hint = "set `page_fallback: true` in apiglot.yml to use docs/en/{}, or copy that file"
    nowhere = ("error", "link-broken", "docs/uk/a.md:3", "c.md points to a missing page; correct the link")

    assert check(tmp_path, files) == [
        ("error", "link-broken", "docs/uk/a.md:1", f"fees.md points to a missing page; {hint.format('fees.md')}"),
        ("error", "link-broken", "docs/uk/a.md:2", f"a.svg points to a missing file; {hint.format('a.svg')}"),
        nowhere,
    ]
    assert check(tmp_path, files | FALLBACK) == [nowhere]


def test_a_shared_nav_may_list_an_untranslated_page(tmp_path: Path):
    files = {"docs/en/fees.md": "# Fees\n", "mkdocs.yml": f"{BASE}nav: [index.md, fees.md]\n"}

    assert "set `page_fallback: true`" in check(tmp_path, files)[0][3]
    assert check(tmp_path, files | FALLBACK) == []


def test_a_linked_folder_has_its_pages(tmp_path: Path):
    files = {"docs/en/guides/start.md": "# Start\n", "mkdocs.yml": f"{BASE}nav: [guides/start.md, guides/gone.md]\n"}
    write(tmp_path, PROJECT | files)
    (tmp_path / "docs/uk/guides").symlink_to("../en/guides")

    assert [message.partition(",")[0] for *_, message in check(tmp_path, files)] == ["`nav` lists guides/gone.md"] * 2


@pytest.mark.parametrize("setting", ["exclude_docs", "draft_docs"])
def test_a_link_to_an_unpublished_page_is_a_warning(tmp_path: Path, setting: str):
    files = {
        "mkdocs.yml": f"{BASE}{setting}: staff.md\n",
        "mkdocs.en.yml": "nav: [index.md, staff.md]\n",
        "docs/en/staff.md": "[gone](gone.md)\n",
        "docs/en/a.md": "# A\n\n[Staff](staff.md)\n",
    }

    assert [finding[:3] for finding in check(tmp_path, files)] == [
        ("warning", "link-excluded", "docs/en/a.md:3"),
        ("warning", "link-excluded", "mkdocs.en.yml:1"),
    ]


@pytest.mark.parametrize(
    ("options", "front_matter", "warnings"),
    [
        ("draft_if_future_date: true", "date: 2999-01-01", 1),
        ("draft_if_future_date: true", "date: {created: 2999-01-01 10:00:00}", 1),
        ("draft_if_future_date: true", "date: 2999-01-01T10:00:00+02:00", 1),
        ("draft_if_future_date: true", "date: 2999-01-01\ndraft: false", 0),
        ("draft_if_future_date: true", "date: {created: 2020-01-01, updated: 2999-01-01}", 0),
        ("draft_if_future_date: true", "date: soon", 0),
        ("draft_if_future_date: true, draft: true", "date: 2999-01-01", 0),
        ("", "date: 2999-01-01", 0),
    ],
)
def test_a_link_to_a_scheduled_post_is_a_warning(tmp_path: Path, options: str, front_matter: str, warnings: int):
    files = {
        "mkdocs.yml": f"theme: material\nplugins: [apiglot, {{blog: {{{options}}}}}]\n",
        "docs/en/blog/posts/a.md": f"---\n{front_matter}\n---\n# A\n",
        "docs/en/a.md": "[A](blog/posts/a.md)\n",
    }

    assert [finding[:2] for finding in check(tmp_path, files)] == [("warning", "link-excluded")] * warnings


def test_an_absolute_path_is_checked_if_mkdocs_looks_it_up(tmp_path: Path):
    page = "![a](/a.svg) [b](//example.org/b.md) [home](/)\n![c](/assets/c.svg)\n[d](/.d.md)\n"
    files = {"docs/en/howto/a.md": page} | dict.fromkeys(("docs/en/a.svg", "docs/assets/c.svg", "docs/en/.d.md"), "")
    settings = "theme: material\nvalidation: {links: {absolute_links: relative_to_docs}}\n"

    assert check(tmp_path, files) == []
    assert [finding[:3] for finding in check(tmp_path, files | {"mkdocs.yml": settings})] == [
        ("warning", "link-broken", "docs/en/howto/a.md:2"),
        ("warning", "link-excluded", "docs/en/howto/a.md:3"),
    ]


@pytest.mark.parametrize(
    ("files", "advice"),
    [
        ({"docs/assets/logo.svg": ""}, "move it to docs/en/assets/logo.svg, and set `page_fallback: true`"),
        ({"docs/assets/logo.svg": ""} | FALLBACK, "so it is not published; move it to docs/en/assets/logo.svg"),
        ({"docs/en/assets/logo.svg": ""}, "only the source language has; set `page_fallback: true`"),
        ({"docs/en/assets/logo.svg": "", "mkdocs.uk.yml": "exclude_docs: '*.svg'"} | FALLBACK, "keeps out of the site"),
        (FALLBACK, "which is missing; put it at docs/en/assets/logo.svg"),
    ],
)
def test_an_unpublished_logo_gets_one_warning_with_its_place(tmp_path: Path, files: dict[str, str], advice: str):
    [(*where, message)] = check(tmp_path, LOGO | files)

    assert where == ["warning", "asset-unpublished", "mkdocs.yml:2"]
    assert advice in message


def test_style_sheets_and_scripts_are_checked_in_every_form(tmp_path: Path):
    settings = f"{BASE}extra_css: ['a.css?v=2']\nextra_javascript: [b.js, {{path: c.js, defer: true}}]\n{HOOKS}"
    files = {"mkdocs.yml": settings, "hook.py": PAGE_HOOK} | dict.fromkeys(("docs/a.css", "docs/b.js", "c.js"), "")

    assert [finding[1] for finding in check(tmp_path, files)] == ["asset-unpublished"] * 3


@pytest.mark.parametrize(
    "files",
    [
        LOGO | FALLBACK | {"docs/en/assets/logo.svg": ""},
        {"mkdocs.yml": f"{BASE}extra_css: ['https://example.org/a.css', //example.org/b.css, /c.css, !ENV SHEET]\n"},
        {"mkdocs.yml": f"{BASE}extra_css: [assets/reference.css, assets/images/favicon.png]\n"},
        {"mkdocs.yml": "theme: {name: material, custom_dir: theme, logo: a.svg}\n", "theme/a.svg": ""},
        {"mkdocs.yml": "theme: {name: material, custom_dir: !ENV THEME, logo: a.svg}\n"},
        {"mkdocs.yml": "theme: material\nplugins: [apiglot, mkdocstrings]\nextra_css: [assets/_mkdocstrings.css]\n"},
        {"mkdocs.yml": LOGO["mkdocs.yml"] + HOOKS, "hook.py": HOOK, "docs/assets/logo.svg": ""},
        {"mkdocs.yml": LOGO["mkdocs.yml"] + HOOKS, "hook.py": COPYING_HOOK, "docs/assets/logo.svg": ""},
    ],
)
def test_urls_and_the_files_of_themes_and_plugins_are_not_reported(tmp_path: Path, files: dict[str, str]):
    assert check(tmp_path, files) == []


@pytest.mark.parametrize(
    ("source", "own", "obstacle"),
    [
        ("plugins: [apiglot, {search: {lang: en}}]", "plugins: [apiglot, {search: {lang: ru}}]", ""),
        ("markdown_extensions: [{toc: {title: Contents}}]", "markdown_extensions: [toc, smarty]", ""),
        ("plugins: [apiglot]", "plugins: [apiglot, macros]\nhooks: [uk.py]", ""),
        ("plugins: [apiglot, material/blog]", "plugins: [apiglot, {blog: {archive_name: Архів}}]", ""),
        ("plugins: [apiglot, blog]", "plugins: [apiglot, {blog: {draft: true}}]", "the plugin blog"),
        ("plugins: [apiglot, blog]", "plugins: [apiglot, {blog: {enabled: false}}]", "the plugin blog"),
        ("plugins: [{exclude: {glob: [a/*]}}]", "plugins: [{exclude: {glob: [b/*]}}]", "the plugin exclude"),
        ("plugins: [{group: {enabled: true, plugins: [encryptcontent]}}]", "{}", "the plugin encryptcontent"),
        ("plugins: [macros]\nextra: {public: true}", "plugins: [macros]", "`extra.public`"),
        ("plugins: [macros]\nextra: {name: Shop, social: []}", "plugins: [macros]\nextra: {name: Крамниця}", ""),
        ("hooks: [hide.py]", "{}", "the hook hide.py"),
        ("markdown_extensions: [pymdownx.striphtml]", "{}", "the Markdown extension pymdownx.striphtml"),
    ],
)
def test_only_code_that_may_withhold_turns_the_fallback_off(tmp_path: Path, source: str, own: str, obstacle: str):
    findings = check(tmp_path, FALLBACK | {"mkdocs.en.yml": source, "mkdocs.uk.yml": own})

    assert [(name, f"differ in {obstacle}," in message) for _, name, _, message in findings] == (
        [("fallback-off", True)] if obstacle else []
    )


def test_invalid_settings_of_the_source_are_the_only_finding(tmp_path: Path):
    files = {"mkdocs.en.yml": "a: b: c\n", "docs/en/fees.md": "# Fees\n", "docs/uk/a.md": "[a](fees.md)\n"}

    assert [finding[1] for finding in check(tmp_path, files | FALLBACK)] == ["mkdocs-config-invalid"]


@pytest.mark.parametrize(
    "files",
    [
        {"mkdocs.yml": f"{BASE}INHERIT: base.yml\n", "base.yml": "{extensions}[snippets]}}"},
        {"mkdocs.en.yml": "{extensions}[snippets]}}"},
        {"mkdocs.en.yml": "{extensions}!ENV [NO_SUCH_NAME, snippets]}}"},
    ],
)
def test_a_partial_is_kept_wherever_the_base_path_is_set(tmp_path: Path, apiglot: Apiglot, files: dict[str, str]):
    extensions = "markdown_extensions: {pymdownx.snippets: {check_paths: true, base_path: "
    settings = {name: text.replace("{extensions}", extensions) for name, text in files.items()}
    pages = {"snippets/a.md": '`limit`\n--8<-- "en/_partials/limit.md"\n', "docs/en/a.md": '--8<-- "a.md"\n'}
    write(tmp_path, PROJECT | settings | pages)

    assert apiglot("--project", tmp_path, "sync").exit_code == 0
    assert (tmp_path / "docs/en/_partials/limit.md").is_file()


@pytest.mark.parametrize("settings", ["a: b: c\n", "INHERIT: gone.yml\n", "exclude_docs: [a]\n", "draft_docs: '!'\n"])
def test_invalid_settings_do_not_stop_sync(tmp_path: Path, apiglot: Apiglot, settings: str):
    write(tmp_path, PROJECT | FALLBACK | {"mkdocs.yml": BASE + settings, "docs/en/a.md": '--8<-- "a.md"\n'})

    assert apiglot("--project", tmp_path, "sync").exit_code == 0
