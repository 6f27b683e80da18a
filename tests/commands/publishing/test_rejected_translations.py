"""No build or export publishes a translation that would harm readers, or stops a project that `check` passes."""

import re
import shutil
from contextlib import closing

import polib
import pytest
from apiglot.diagnostics.registry import CATEGORIES, CHECKS
from apiglot.i18n.po.entries import MODEL_WRITTEN
from apiglot.project import Project

from tests.i18n.projects import configure, edit_entry, make_project, po_file, run, write_crd
from tests.site.assembly.preview import Watched
from tests.support.installed_commands import serving, wait_for_text
from tests.support.programs import run_program
from tests.support.small_sources import snapshot, write

pytestmark = pytest.mark.slow
ENGLISH, RIGHT, WRONG = "Waits for 30 seconds.", "Wartet 30 Sekunden.", "Wartet 300 Sekunden."
WITHDRAW = "flag it `fuzzy` and add the comment `# Doubtful:`"
PAGE = "site/de/reference/light/lamp-v1/index.html"


@pytest.fixture(scope="module")
def template(tmp_path_factory):
    return make_project(tmp_path_factory.mktemp("template"), "en,de", {"delay": ENGLISH})


@pytest.fixture
def project(template, tmp_path):
    return shutil.copytree(template, tmp_path / "project")


@pytest.mark.parametrize("build", [("build",), ("build", "--strict")], ids=" ".join)
def test_build_keeps_the_previous_site_until_the_text_is_corrected(project, build):
    edit_entry(project, "de", ENGLISH, msgstr=RIGHT)
    run(project, *build)
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)

    for _cache in ("cold", "warm"):
        output = run(project, *build, code=1)
        assert "Correct it, or flag it `fuzzy`" in output
        assert ("de/LC_MESSAGES/light.po:" in output, "number-different" in output) == (True, True)
    assert RIGHT in (project / PAGE).read_text("utf-8")

    run(project, *build, "--locale", "en")
    edit_entry(project, "de", ENGLISH, msgstr=RIGHT)
    run(project, *build)


@pytest.mark.parametrize(
    ("entry", "advice", "step", "shown"),
    [
        ({}, WITHDRAW, {"flags": ("fuzzy",), "notes": "Doubtful:"}, ENGLISH),
        ({}, "`# apiglot-ignore: number-different`", {"notes": "apiglot-ignore: number-different"}, WRONG),
        ({"flags": ("fuzzy",), "notes": MODEL_WRITTEN}, WITHDRAW, {"notes": f"{MODEL_WRITTEN}\nDoubtful:"}, ENGLISH),
    ],
    ids=["withdrawn", "dismissed", "a published draft is withdrawn"],
)
def test_each_advised_step_leads_out_even_if_drafts_are_published(project, entry, advice, step, shown):
    configure(project, translations={"publish_drafts": True})
    edit_entry(project, "de", ENGLISH, msgstr=WRONG, **entry)
    run(project, "sync")
    assert advice in run(project, "build", code=1)

    edit_entry(project, "de", ENGLISH, **step)
    run(project, "sync")
    run(project, "build")

    assert shown in (project / PAGE).read_text("utf-8")


@pytest.mark.parametrize("syncs", [False, True])
def test_the_first_advice_withdraws_a_model_written_entry_that_was_approved(project, syncs):
    edit_entry(project, "de", ENGLISH, msgstr=RIGHT, flags=("fuzzy",), notes=MODEL_WRITTEN)
    run(project, "sync")
    edit_entry(project, "de", ENGLISH, msgstr=WRONG, flags=())
    assert WITHDRAW in run(project, "build", code=1)

    edit_entry(project, "de", ENGLISH, flags=("fuzzy",), notes=f"{MODEL_WRITTEN}\nDoubtful:")
    if syncs:
        run(project, "sync")
    run(project, "build")

    assert ENGLISH in (project / PAGE).read_text("utf-8")


@pytest.mark.parametrize(
    ("check", "damage"),
    [
        ("newline-different", lambda text: f"{text}\n"),
        ("newline-different", lambda text: f"\n{text}"),
        ("modifier-unknown", lambda text: re.sub(r"\{(\w+)(?:[:|][^{}]*)?\}", r"{\1:vocal}", text)),
    ],
    ids=["line break at the end", "line break at the start", "modifier"],
)
def test_an_error_that_readers_cannot_see_fails_only_check(tmp_path, check, damage):
    project = make_project(tmp_path, "en,de", {"delay": ENGLISH})
    configure(project, outputs=[{"format": "markdown", "folder": "api/{locale}"}])

    def publish(edit):
        for path in project.glob("locales/de/LC_MESSAGES/*.po"):
            catalog = polib.pofile(str(path))
            for entry in catalog:
                entry.msgstr = "" if entry.msgid_plural else edit(f"Ä {entry.msgid}")
                entry.msgstr_plural = dict.fromkeys(entry.msgstr_plural, edit(f"Ä {entry.msgid_plural}"))
            catalog.save()
        run(project, "generate")
        run(project, "build", "--strict")
        pages = (*project.glob("site/de/**/*.html"), *project.glob("api/de/**/*.md"))
        return {page: re.sub(r"\s|\\n", "", page.read_text("utf-8")) for page in pages}

    assert publish(str) == publish(damage)
    assert check in run(project, "check", code=1)
    configure(project, checks={"levels": {check: "error"}})
    assert check in run(project, "build", code=1)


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
        ({"msgstr": "Чекає протягом 30 секунд."}, {"checks": {"levels": {"language-wrong": "error"}}}, 1),
    ],
    ids=["dismissed", "lowered", "ignored", "a draft", "raised", "a warning", "a raised warning", "another language"],
)
def test_build_follows_the_settings_of_check(project, entry, settings, code):
    edit_entry(project, "de", ENGLISH, **entry)
    configure(project, **settings)

    run(project, "build", code=code)
    run(project, "build", "--strict", code=code)


def test_strict_build_finds_every_error_of_a_text(tmp_path):
    texts = {
        "number-different": (ENGLISH, WRONG),
        "code-different": ("Set it to `on`.", "Auf `aus` setzen."),
    }
    project = make_project(tmp_path, "en,de", {f"f{n}": english for n, (english, _) in enumerate(texts.values())})
    for english, german in texts.values():
        edit_entry(project, "de", english, msgstr=german)
    edit_entry(project, "de", "Content types: {types}", "ui", msgstr="Siehe {anderes:gen}", flags=("apiglot-format",))

    output = run(project, "build", "--strict", code=1)

    # A new error has to be added here, and its check to `_ERROR_CHECKS`.
    others = ("Model", "Catalogs", "Pages", "Links and site settings", "Suppressions")
    checks = [id_ for name, category in CATEGORIES.items() if name not in others for id_ in category]
    unreported = {id_ for id_ in checks if CHECKS[id_].severity == "error" and id_ not in output}
    assert unreported == {"newline-different", "modifier-unknown"}


def test_each_output_stops_but_sync_writes_the_rest(project):
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)
    configure(project, outputs=[{"format": "markdown", "folder": "api/{locale}"}])

    for command in (["build"], ["generate"], ["generate", "--check"], ["schemas", "out"]):
        assert "number-different" in run(project, *command, code=1)
    assert "number-different" in run(project, "sync", code=1)

    assert ["en"] == [folder.name for folder in (project / "api").iterdir()]
    run(project, "generate", "--locale", "en")
    run(project, "schemas", "out", "--locale", "en")

    edit_entry(project, "de", ENGLISH, msgstr=RIGHT)
    run(project, "sync")
    run(project, "check")


@pytest.mark.parametrize("form", ["markdown", "source"])
def test_sync_completes_an_import_and_keeps_the_only_export(project, form):
    source = write_crd(project, {"delay": ENGLISH})
    output = {"format": form, "folder": "api/{locale}", "locales": ["de"]}
    configure(project, sources={"crd": source.name}, outputs=[output])
    edit_entry(project, "de", ENGLISH, msgstr=RIGHT)
    run(project, "sync")
    before = snapshot(project / "api")
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)
    write_crd(project, {"delay": ENGLISH, "colour": "The colour."})

    run(project, "sync", code=1)

    assert "The colour." in po_file(project, "de").read_text("utf-8")
    assert before == snapshot(project / "api") != {}


def test_an_error_in_a_language_without_an_export_stops_no_export(project):
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)
    configure(project, site=False, strict=True, outputs=[{"format": "markdown", "folder": "api", "locales": ["en"]}])

    run(project, "sync")
    run(project, "generate", "--check")


@pytest.mark.parametrize(
    ("language", "text", "fails"), [("de", WRONG, True), ("de", RIGHT, False), ("en", WRONG, False)]
)
def test_build_of_a_host_site_fails_for_the_language_that_it_shows(project, tmp_path, language, text, fails):
    edit_entry(project, "de", ENGLISH, msgstr=text)
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Home\n")
    (tmp_path / "mkdocs.yml").write_text(
        f"site_name: A\nplugins: [apiglot: {{project: project, locale: {language}}}]\n"
    )

    result = run_program("mkdocs", "build", cwd=tmp_path, exit_code=int(fails))

    assert fails == ("number-different" in result.stderr)


@pytest.mark.parametrize(
    "i18n", ["", "i18n: {languages: [{locale: en, name: E, default: true}, {locale: de, name: D}]}, "]
)
def test_a_refused_build_of_a_host_site_keeps_the_previous_site(project, tmp_path, i18n):
    theme = f"{{name: material, language: {'en' if i18n else 'de'}}}"
    settings = f"site_name: A\ntheme: {theme}\nplugins: [{i18n}apiglot: {{project: project}}]\n"
    write(tmp_path, {"docs/index.md": "# Home\n", "mkdocs.yml": settings})
    run_program("mkdocs", "build", cwd=tmp_path)
    before = snapshot(tmp_path / "site")
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)

    assert "number-different" in run_program("mkdocs", "build", cwd=tmp_path, exit_code=1).stderr

    assert before == snapshot(tmp_path / "site")


@pytest.mark.parametrize("host", ["", "markdown_extensions: [apiglot.guest: {project: .}]\n"], ids=["own", "host"])
def test_a_build_is_no_preview_although_it_has_the_address_of_one(project, host):
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)
    write(project, {"host/index.md": "# Home\n\n::: apiglot Lamp\n    locale: de\n"})
    settings = f"site_name: A\ndocs_dir: host\n{host}" if host else "INHERIT: mkdocs.yml\n"
    write(project, {"local.yml": f"{settings}site_url: http://127.0.0.1:8000/\n"})

    result = run_program("mkdocs", "build", "--config-file", "local.yml", cwd=project, exit_code=1)

    assert "number-different" in result.stderr


@pytest.mark.parametrize(
    "setting", ["plugins: [apiglot: {project: project}]", "markdown_extensions: [apiglot.guest: {project: project}]"]
)
def test_build_of_a_host_site_fails_for_the_locale_of_a_directive(project, tmp_path, setting):
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Home\n\n::: apiglot Lamp\n    locale: de\n")
    (tmp_path / "mkdocs.yml").write_text(f"site_name: A\n{setting}\n")

    result = run_program("mkdocs", "build", cwd=tmp_path, exit_code=1)

    assert 1 == result.stderr.count("number-different: ")


@pytest.mark.parametrize("options", [(), ("--strict",), ("--config-file", "mkdocs.de.yml")], ids=" ".join)
def test_mkdocs_build_of_the_project_fails(project, options):
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)
    (project / "mkdocs.de.yml").write_text("INHERIT: mkdocs.yml\ndocs_dir: docs/de\n")

    result = run_program("mkdocs", "build", *options, cwd=project, exit_code=1)

    assert "number-different" in result.stderr


@pytest.mark.parametrize(
    "command",
    [("apiglot", "serve", "--port", "{port}"), ("mkdocs", "serve", "--dev-addr", "127.0.0.1:{port}")],
    ids=str,
)
def test_the_preview_of_the_project_shows_the_text(project, command):
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)

    with serving(*command, cwd=project) as url:
        wait_for_text(url + PAGE.removeprefix("site/"), WRONG)


def test_the_preview_names_a_text_that_would_stop_the_build(project):
    edit_entry(project, "de", ENGLISH, msgstr=RIGHT)
    preview = Project.load(project)._create_preview(("en", "de"))  # noqa: SLF001 - `serve` would not return

    with closing(Watched(*preview)) as watched:
        edit_entry(project, "de", ENGLISH, msgstr=WRONG)
        while not (notice := watched.next_event()["error"]):
            pass

        place = r"locales/de/LC_MESSAGES/light\.po:\d+"
        assert re.match(rf"a build would stop, because a translation has an error: {place}: number-different", notice)
        watched.heard(f"warning: {notice}")
        assert WRONG in watched.page("/de/reference/light/lamp-v1/")

        edit_entry(project, "de", ENGLISH, msgstr=RIGHT)
        assert not watched.next_event()["error"]


@pytest.mark.parametrize("program", ["mkdocs", "zensical"])
def test_a_host_site_has_a_preview_but_no_build(project, tmp_path, program):
    edit_entry(project, "de", ENGLISH, msgstr=WRONG)
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Home\n\n::: apiglot Lamp\n    locale: de\n")
    (tmp_path / "mkdocs.yml").write_text("site_name: A\nmarkdown_extensions: [apiglot.guest: {project: project}]\n")

    with serving(program, "serve", "--dev-addr", "127.0.0.1:{port}", cwd=tmp_path) as url:
        wait_for_text(url, WRONG)

    assert "number-different" in run_program(program, "build", "--clean", cwd=tmp_path, exit_code=1).stderr
