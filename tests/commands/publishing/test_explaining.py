"""`apiglot explain` as a person runs it: what is kept between two answers, the language, errors."""

import json
import shutil
from pathlib import Path

import pytest
from apiglot import Project
from apiglot.bundled import bundled_path
from apiglot.cli import main
from apiglot.commands.publishing.explaining import choose_terminal_locale, load_reference
from apiglot.config import load_config
from click.testing import CliRunner, Result

from tests.support.paths import ROOT

QUERY = "storageclass.provisioner"


@pytest.fixture
def project(tmp_path: Path) -> Path:
    """A project of the built-in model."""
    for name in ("model", "locales"):
        shutil.copytree(bundled_path(name), tmp_path / name)
    shutil.copy(ROOT / "tests/specs/sample/apiglot.yml", tmp_path)
    return tmp_path


def explained(*words: str, **environment: str) -> Result:
    return CliRunner(env={"LANG": "C", "LANGUAGE": "", "LC_ALL": "", "LC_MESSAGES": ""} | environment).invoke(
        main, ["explain", *words]
    )


def test_a_saved_translation_is_in_the_next_answer(project: Path):
    first = explained(QUERY, "--locale", "uk", "--project", str(project)).stdout
    catalog = project / "locales" / "uk" / "LC_MESSAGES" / "storage.po"
    catalog.write_text(
        catalog.read_text(encoding="utf-8").replace("Тип постачальника.", "Новий текст."), encoding="utf-8"
    )

    assert "Тип постачальника." in first
    assert first == explained(QUERY, "--locale", "uk", "--project", str(project)).stdout.replace(
        "Новий текст.", "Тип постачальника."
    )
    assert "Новий текст." in explained(QUERY, "--locale", "uk", "--project", str(project)).stdout


@pytest.mark.parametrize("form", ["plaintext", "markdown"])
def test_joiners_and_no_break_spaces_in_a_translation_are_not_control_codes(project: Path, form: str):
    persian, emoji = "\u0645\u06cc\u200c\u0634\u0648\u062f", "\U0001f469\u200d\U0001f52c"
    catalog = project / "locales/uk/LC_MESSAGES/storage.po"
    text = catalog.read_text("utf-8").replace("Тип постачальника.", f"{persian} {emoji} type\xa0: a\u3000b.")
    catalog.write_text(text, "utf-8")

    answer = explained(QUERY, "--locale", "uk", "--project", str(project), "--output", form).stdout

    assert [persian, emoji, "type", ":", "a", "b."] == answer[answer.find(persian) :].split()[:6]


@pytest.mark.parametrize("settings", ["site_url: !ENV SITE_URL\n", "INHERIT: base.yml\n"])
def test_site_url_from_outside_mkdocs_yml_is_in_the_next_answer(project: Path, settings: str):
    (project / "mkdocs.yml").write_text(settings)
    for url in ("https://first.example/", "https://second.example/"):
        (project / "base.yml").write_text(f"site_url: {url}\n")

        assert url in explained(QUERY, "-o", "json", "--project", str(project), SITE_URL=url).stdout


def test_missing_examples_fail_as_without_the_cache(project: Path):
    with (project / "apiglot.yml").open("a") as settings:
        settings.write("examples: [sample.yaml]\n")
    (project / "sample.yaml").write_text("{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: a}")
    assert 0 == explained(QUERY, "--project", str(project)).exit_code
    (project / "sample.yaml").unlink()

    assert 3 == explained(QUERY, "--project", str(project)).exit_code


def test_what_is_kept_is_what_was_made(project: Path):
    made = load_reference(project, load_config(project), "ko")

    assert (project / ".apiglot/cache/explain-ko").is_file()
    assert made == load_reference(project, load_config(project), "ko")


def test_outside_of_a_project_the_model_that_ships_answers(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.chdir(tmp_path)
    result = explained(QUERY)

    assert 0 == result.exit_code
    assert "The type of the provisioner." in result.stdout
    assert "No project found. Using the built-in sample model.\n" == result.stderr


def test_a_wrong_field_says_which_ones_there_are(project: Path):
    result = explained("sc.provisoner", "--project", str(project))

    assert 3 == result.exit_code
    assert result.stderr.startswith(
        "apiglot: StorageClass: Unknown field 'provisoner'. Did you mean 'provisioner'? Fields: allow"
    )
    assert 1 == result.stderr.count("\n")


def test_a_pipe_gets_neither_colours_nor_commands(project: Path):
    page = project / "model" / "storage" / "storage-class-v1.yaml"
    text = page.read_text(encoding="utf-8").replace("The type of the provisioner.", "::error::The type.")
    page.write_text(text, encoding="utf-8")
    lines = explained(QUERY, "--project", str(project)).stdout.splitlines()

    assert ["\\x3a:error::The type."] == [line for line in lines if "The type." in line]
    assert not any("\x1b" in line for line in lines)


def test_without_a_name_the_kinds_are_listed(project: Path):
    assert ["storageclasses", "StorageClass", "storage.k8s.io/v1", "sc"] in map(
        str.split, explained("--project", str(project)).stdout.splitlines()
    )


def test_an_inline_type_does_not_repeat_the_path(tmp_path: Path):
    (tmp_path / "apiglot.yml").touch()
    Project.load(tmp_path).import_sources(ROOT / "tests/specs/greenhouse.yaml")

    shown = explained("greenhouse.spec.climate", "--project", str(tmp_path)).stdout

    assert shown.startswith("Greenhouse.spec.climate  object")


def test_json_has_the_fields_below(project: Path):
    said = json.loads(explained("csidriver.spec.tokenRequests", "--output", "json", "--project", str(project)).stdout)

    assert (1, "spec.tokenRequests", "TokenRequest array") == (said["schema_version"], said["path"], said["type"])
    assert ["audience", "expirationSeconds"] == [field["name"] for field in said["fields"]]


def test_markdown_has_the_link_of_the_site(project: Path):
    (project / "mkdocs.uk.yml").write_text("site_url: https://example.org/uk/\n", encoding="utf-8")
    shown = explained(QUERY, "--locale", "uk", "--output", "markdown", "--project", str(project)).stdout

    assert "<https://example.org/uk/reference/storage/storage-class-v1/#StorageClass-provisioner>" in shown


@pytest.mark.parametrize(
    ("environment", "locale"),
    [
        ({}, "en"),
        ({"LANG": "uk_UA.UTF-8"}, "uk"),
        ({"LANG": "uk_UA.UTF-8", "LC_ALL": "ko_KR.UTF-8"}, "ko"),
        ({"LANGUAGE": "pl:uk:en", "LANG": "pl_PL.UTF-8"}, "uk"),
        ({"LANG": "C.UTF-8"}, "en"),
        ({"LANG": "pt_BR.UTF-8"}, "pt-BR"),
    ],
)
def test_the_language_is_that_of_the_terminal(environment: dict[str, str], locale: str):
    assert locale == choose_terminal_locale(("en", "uk", "ko", "pt-BR"), environment)
