"""The commands of MkDocs build the same site as `apiglot build`, from the current model and catalogs."""

import re

import pytest
from apiglot import Project
from apiglot.errors import ConfigError
from apiglot.site.locale.runner import load_locale_config

from tests.compat.archives import unpack
from tests.site.projects import contents, new_project, with_address, write_files
from tests.support.git_commands import git
from tests.support.installed_commands import ROOT, create_lanterns, serving, translate, wait_for_text
from tests.support.programs import capture_output, run_program

PAGE = "reference/light/lantern-v1/index.html"


@pytest.fixture
def project(tmp_path):
    return create_lanterns(tmp_path / "project")


@pytest.fixture
def earlier(tmp_path):
    return unpack("0.1.0-second/project", tmp_path / "earlier")


def test_locale_settings_are_derived_from_mkdocs_yml(tmp_path):
    with_address(new_project(tmp_path), "https://example.org/api")
    write_files(tmp_path, {"apiglot.yml": "locales: [en, {code: uk, title: Речі}]"})

    english, ukrainian = (load_locale_config(tmp_path, code, tmp_path / "out") for code in ("en", "uk"))

    assert ("Reference of things", "Речі") == (english.site_name, ukrainian.site_name)
    assert ("https://example.org/api/uk/", "uk") == (ukrainian.site_url, ukrainian.theme["language"])


@pytest.mark.parametrize("head", ["", "\ufeff", "INHERIT: mkdocs.yml\n", "INHERIT: ./mkdocs.yml\r\n"])
def test_locale_file_overrides_single_settings(tmp_path, head):
    new_project(tmp_path)
    write_files(tmp_path, {"mkdocs.uk.yml": head + "theme: {logo: !ENV [NO_SUCH_LOGO, uk.svg]}"})

    theme = load_locale_config(tmp_path, "uk", tmp_path / "out").theme

    assert ("material", "uk", "uk.svg") == (theme.name, theme["language"], theme["logo"])


@pytest.mark.parametrize("name", ["mkdocs.yml", "mkdocs.uk.yml"])
@pytest.mark.parametrize("text", ["- a", "5", "a: [", "INHERIT: gone.yml", "nav: 3", "\0"])
def test_invalid_configuration_is_one_line_that_names_the_file(tmp_path, name, text):
    new_project(tmp_path)
    write_files(tmp_path, {name: text})

    with pytest.raises(ConfigError, match=rf"^{name}: .*\Z"):
        load_locale_config(tmp_path, "uk", tmp_path / "out")


@pytest.mark.slow
def test_gh_deploy_publishes_the_same_site_as_apiglot_build(project, tmp_path):
    git(tmp_path, "init", "--bare", "remote")
    git(project, "remote", "add", "origin", str(tmp_path / "remote"))
    write_files(project, {"docs/CNAME": "api.example.org\n"})
    translate(project, "Свіже")

    run_program("mkdocs", "gh-deploy", "--strict", "--config-file", project / "mkdocs.yml", cwd=project / "docs")

    Project.load(project).build(site_dir=tmp_path / "expected")
    expected = contents(tmp_path / "expected")
    assert expected == contents(project / "site")
    assert sorted(expected) == sorted(git(tmp_path / "remote", "ls-tree", "-r", "--name-only", "gh-pages").split())
    assert "Свіже" in expected[f"uk/{PAGE}"].decode()
    assert "CNAME" in expected


@pytest.mark.slow
def test_strict_build_fails_on_a_warning_of_any_locale_and_keeps_the_site(project):
    write_files(project, {"docs/uk/extra.md": "[x](gone.md)", "docs/index.md": "", "site/index.html": "previous"})

    output = capture_output("mkdocs", "build", "--strict", cwd=project, exit_code=1)

    assert "gone.md" in output
    assert "such as index.md, are not published" in output
    assert {"index.html": b"previous"} == contents(project / "site")


@pytest.mark.slow
def test_mkdocs_build_names_a_replaced_edit_without_failing_in_strict_mode(project):
    Project.load(project).generate()
    page = "docs/en/reference/light/lantern-v1.md"
    with (project / page).open("a", encoding="utf-8") as file:
        file.write("\nTrim the wick.\n")

    output = capture_output("mkdocs", "build", "--strict", cwd=project)

    [backup] = re.findall(rf"INFO .* replaced changes .* in {page}; your version is (\S+);", output)
    assert "Trim the wick." in (project / backup).read_text(encoding="utf-8")


@pytest.mark.slow
def test_mkdocs_serve_follows_the_catalogs(project, capfd):
    with serving("mkdocs", "serve", "--livereload", "--dev-addr", "127.0.0.1:{port}", cwd=project) as url:
        wait_for_text(f"{url}uk/{PAGE}", f'rel="canonical" href="{url}uk/')
        english = project / ".apiglot/mkdocs-serve/en" / PAGE
        written = english.stat().st_mtime_ns
        with (project / "docs/uk/reference/light/lantern-v1.md").open("a", encoding="utf-8") as file:
            file.write("\nTrim the wick.\n")
        translate(project, "Свіже")
        wait_for_text(f"{url}uk/{PAGE}", "Свіже")

        assert written == english.stat().st_mtime_ns
    assert "docs/uk/reference/light/lantern-v1.md; your version is" in capfd.readouterr().err


@pytest.mark.slow
def test_mkdocs_build_reuses_unchanged_pages_but_not_those_edited_in_the_site(project):
    """Each build has its own hash seed, as for a user, so that a key with the order of a set fails here."""
    run_program("mkdocs", "build", "--strict", cwd=project, PYTHONHASHSEED="1")
    first, written = contents(project / "site"), (project / "site/en" / PAGE).stat().st_mtime_ns
    (project / "site/uk" / PAGE).write_text("minified in place")

    result = run_program("mkdocs", "build", "--strict", cwd=project, PYTHONHASHSEED="2")

    assert "replaced" not in result.stdout + result.stderr
    assert first == contents(project / "site")
    assert written == (project / "site/en" / PAGE).stat().st_mtime_ns


@pytest.mark.slow
def test_locale_file_of_an_earlier_release_publishes_current_translations(earlier):
    translate(earlier, "Frisch")

    run_program("mkdocs", "build", "--strict", "-f", "mkdocs.de.yml", cwd=earlier)

    assert "Frisch" in (earlier / "site/de/reference/light/lamp-v1/index.html").read_text(encoding="utf-8")


def test_project_of_an_earlier_release_keeps_its_layout_for_a_new_locale(earlier):
    write_files(earlier, {"apiglot.yml": "locales: [en, de, fr]"})

    Project.load(earlier).update_catalogs()

    config = load_locale_config(earlier, "fr", earlier / "out")
    assert 2 == len(config.theme["palette"])
    assert ["/en/", "/de/", "/fr/"] == [each["link"] for each in config.extra["alternate"]]


@pytest.mark.slow
def test_a_verbose_build_names_the_pages_that_take_the_slow_conversion(project):
    write_files(project, {"templates/resource.md.j2": (ROOT / "templates/resource.md.j2").read_text() + "\n<hr>\n"})

    verbose, quiet = (capture_output("mkdocs", "build", *flags, cwd=project) for flags in (("--verbose",), ()))

    assert "reference/light/lantern-v1.md is converted by Python-Markdown because of '<hr>'" in verbose
    assert "Python-Markdown" not in quiet


@pytest.mark.slow
def test_outputs_share_no_file_with_each_other_or_with_the_cache(project, tmp_path):
    for name in ("production", "preview"):
        run_program("mkdocs", "build", "-d", tmp_path / name, cwd=project)
    production = contents(tmp_path / "production")

    with (tmp_path / "preview/en" / PAGE).open("a") as page:
        page.write("<p>Preview</p>")

    assert production == contents(tmp_path / "production")
    assert {1} == {
        (tmp_path / name / path).stat().st_nlink for name in ("production", "preview") for path in production
    }


@pytest.mark.slow
def test_a_file_that_was_put_into_the_state_folder_is_not_published(project):
    write_files(project, {".apiglot/mkdocs-build/planted.html": "<p>From a pull request</p>"})

    run_program("mkdocs", "build", cwd=project)

    assert (project / "site/en" / PAGE).is_file()
    assert not (project / "site/planted.html").exists()
