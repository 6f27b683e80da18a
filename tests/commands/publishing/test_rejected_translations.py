"""No build or export publishes a translation that `check` rejects, or stops a project that `check` passes."""

import pytest
from apiglot.diagnostics.registry import CATEGORIES, CHECKS

from tests.i18n.projects import configure, edit_entry, make_project, run
from tests.support.programs import run_program

pytestmark = pytest.mark.slow
ENGLISH, RIGHT, WRONG = "Waits for 30 seconds.", "Wartet 30 Sekunden.", "Wartet 300 Sekunden."
PAGE = "site/de/reference/light/lamp-v1/index.html"


@pytest.fixture
def project(tmp_path):
    return make_project(tmp_path, "en,de", {"delay": ENGLISH})


def test_strict_build_keeps_the_previous_site_until_the_text_is_corrected(project):
    edit_entry(project, "de", ENGLISH, msgstr=RIGHT)
    run(project, "build", "--strict")
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)

    for _cache in ("cold", "warm"):
        output = run(project, "build", "--strict", code=1)
        assert ("de/LC_MESSAGES/light.po:" in output, "number-different" in output) == (True, True)
    assert RIGHT in (project / PAGE).read_text("utf-8")

    run(project, "build", "--strict", "--locale", "en")
    edit_entry(project, "de", ENGLISH, msgstr=RIGHT)
    run(project, "build", "--strict")


@pytest.mark.parametrize(
    ("entry", "settings", "code"),
    [
        ({"msgstr": WRONG, "notes": "apiglot-ignore: number-different"}, {}, 0),
        ({"msgstr": WRONG}, {"checks": {"levels": {"number-different": "warning"}}}, 0),
        ({"msgstr": WRONG}, {"checks": {"ignore": [{"id": "number-different", "reason": "Rounded."}]}}, 0),
        ({"msgstr": WRONG, "flags": ("fuzzy",)}, {"translations": {"publish_drafts": True}}, 0),
        ({"msgstr": f"{RIGHT} "}, {"checks": {"levels": {"space-stray": "error"}}}, 1),
        ({"msgstr": f"{RIGHT} https://example.org"}, {}, 0),
        ({"msgstr": f"{RIGHT} https://example.org"}, {"checks": {"levels": {"link-different": "error"}}}, 1),
    ],
    ids=["dismissed", "lowered", "ignored", "a draft", "raised", "a warning", "a raised warning"],
)
def test_strict_build_follows_the_settings_of_check(project, entry, settings, code):
    edit_entry(project, "de", ENGLISH, **entry)
    configure(project, **settings)

    run(project, "build", "--strict", code=code)


def test_strict_build_finds_every_error_of_a_text(tmp_path):
    texts = {
        "number-different": (ENGLISH, WRONG),
        "code-different": ("Set it to `on`.", "Auf `aus` setzen."),
        "newline-different": ("The colour.", "Die Farbe.\n"),
    }
    project = make_project(tmp_path, "en,de", {f"f{n}": english for n, (english, _) in enumerate(texts.values())})
    for english, german in texts.values():
        edit_entry(project, "de", english, msgstr=german)
    edit_entry(project, "de", "Content types: {types}", "ui", msgstr="Siehe {anderes:gen}", flags=("apiglot-format",))

    output = run(project, "build", "--strict", code=1)

    # A new error has to be added here, and its check to `check_for_errors`.
    others = ("Model", "Catalogs", "Pages", "Links and site settings", "Suppressions")
    checks = [id_ for name, category in CATEGORIES.items() if name not in others for id_ in category]
    assert [] == [id_ for id_ in checks if CHECKS[id_].severity == "error" and id_ not in output]


def test_each_output_stops_but_sync_writes_the_rest(project):
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)
    configure(project, outputs=[{"format": "markdown", "folder": "api/{locale}"}])

    for command in (["build"], ["generate"], ["generate", "--check"], ["schemas", "out"]):
        assert "number-different" in run(project, *command, code=1)
    assert "number-different" in run(project, "sync", code=1)

    assert ["en"] == [folder.name for folder in (project / "api").iterdir()]


@pytest.mark.parametrize(
    ("language", "text", "fails"), [("de", WRONG, True), ("de", RIGHT, False), ("en", WRONG, False)]
)
def test_strict_build_of_a_host_site_fails_for_the_language_that_it_shows(project, tmp_path, language, text, fails):
    edit_entry(project, "de", ENGLISH, msgstr=text)
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Home\n")
    (tmp_path / "mkdocs.yml").write_text(
        f"site_name: A\nplugins: [apiglot: {{project: project, locale: {language}}}]\n"
    )

    result = run_program("mkdocs", "build", "--strict", cwd=tmp_path, exit_code=int(fails))

    assert fails == ("number-different" in result.stderr)


@pytest.mark.parametrize(
    "setting", ["plugins: [apiglot: {project: project}]", "markdown_extensions: [apiglot.guest: {project: project}]"]
)
def test_strict_build_of_a_host_site_fails_for_the_locale_of_a_directive(project, tmp_path, setting):
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Home\n\n::: apiglot Lamp\n    locale: de\n")
    (tmp_path / "mkdocs.yml").write_text(f"site_name: A\n{setting}\n")

    result = run_program("mkdocs", "build", "--strict", cwd=tmp_path, exit_code=1)

    assert 1 == result.stderr.count("number-different")


def test_strict_mkdocs_build_of_the_project_fails(project):
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)

    result = run_program("mkdocs", "build", "--strict", cwd=project, exit_code=1)

    assert "number-different" in result.stderr
