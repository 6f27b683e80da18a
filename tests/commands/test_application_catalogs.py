"""Apiglot lives beside the gettext catalogs and the sources of an application."""

import re
import subprocess

import pytest

from tests.support.command_line import run_line
from tests.support.git_commands import git
from tests.support.small_sources import LAMP, rest_document, snapshot, write

pytestmark = pytest.mark.slow

INIT = "init . lamp.yaml --locales en,de --no-site"
CATALOGS = "locales/de/LC_MESSAGES"


def format_catalog(*msgids, msgstr="Text"):
    entries = "".join(f'\n#: app/views.py:1\nmsgid "{msgid}"\nmsgstr "{msgstr}"\n' for msgid in msgids)
    return f'msgid ""\nmsgstr ""\n"Content-Type: text/plain; charset=UTF-8\\n"\n{entries}'


APPLICATION = {
    "locales/shop.pot": format_catalog("Basket", msgstr=""),
    "locales/translated.pot": format_catalog("Basket"),
    f"{CATALOGS}/shop.po": format_catalog("Basket").replace("\n", "\r\n"),
    # The API's descriptions come from the application, which translates them too.
    f"{CATALOGS}/django.po": format_catalog("A lamp gives light.", "The power of the bulb."),
    f"{CATALOGS}/broken.po": "msgid\n",
    "locales/fr/LC_MESSAGES/shop.po": format_catalog("Basket"),
    "locales/es.po": format_catalog("Basket"),
}


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.chdir(write(tmp_path, {"lamp.yaml": LAMP}))
    return run_line


def find_command(result):
    return re.search(r"`apiglot (init .*)`", " ".join(result.stderr.split()))[1]


def test_the_catalogs_of_an_application_are_neither_changed_nor_reported(run, tmp_path):
    before = snapshot(write(tmp_path, APPLICATION))

    for command in (INIT, "update --fix", "import --update", "stats"):
        run(command)

    assert snapshot(tmp_path).items() >= before.items()
    report = run("check --verbose").output
    assert [path for path in APPLICATION if path in report] == []
    assert "locale-unread" not in report


@pytest.mark.parametrize(
    "path",
    [
        *(f"{CATALOGS}/{name}.po" for name in ("ui", "common", "archive", "light")),
        "locales/common.pot",
        "model/user.yaml",
    ],
)
def test_init_stops_at_a_collision_and_its_remedy_works(run, tmp_path, path):
    before = snapshot(write(tmp_path, {path: format_catalog("Save")}))

    result = run(INIT, exit_code=3)

    assert path in result.stderr
    assert snapshot(tmp_path) == before
    run(find_command(result))
    run("--project api check")
    assert snapshot(tmp_path).items() >= before.items()


def test_a_later_collision_stops_the_update_and_its_remedy_works(run, tmp_path):
    write(tmp_path, {f"{CATALOGS}/air.po": format_catalog("Save")})
    run(INIT)
    write(tmp_path, {"lamp.yaml": LAMP.replace("light.example", "air.example")})
    before = snapshot(tmp_path / "locales")

    result = run("import --update", exit_code=3)

    assert f"{CATALOGS}/air.po: is not Apiglot's" in result.stderr
    assert snapshot(tmp_path / "locales") == before
    setting = re.search(r"`(paths: .*?)`", result.stderr)[1]
    write(tmp_path, {"apiglot.yml": f"{(tmp_path / 'apiglot.yml').read_text()}{setting}\n"})
    run("import --update")
    assert snapshot(tmp_path / "locales") == before


def test_a_catalog_that_lost_its_header_and_references_is_still_read(run, tmp_path):
    run(INIT)
    write(tmp_path, {f"{CATALOGS}/light.po": 'msgid "A lamp gives light."\nmsgstr "Eine Lampe spendet Licht."\n'})

    run("update")

    assert "Eine Lampe spendet Licht." in run("explain lamp --locale de").output


@pytest.mark.parametrize("words", ["crds/", "crds/lamp.yaml", "openapi.json", "'crds/*.yaml'", "crds/ openapi.json"])
def test_a_source_in_place_of_the_folder_is_refused_with_the_right_command(run, tmp_path, words):
    files = {"crds/lamp.yaml": LAMP, "crds/README.md": "# CRDs\n", "openapi.json": rest_document("/shelves")}
    before = snapshot(write(tmp_path, files))

    result = run(f"init {words} --locales en,de", exit_code=2)

    assert snapshot(tmp_path) == before
    run(find_command(result))
    assert (tmp_path / "api/model/api.yaml").is_file()


def test_a_project_can_start_in_the_folder_of_its_source(run, tmp_path):
    write(tmp_path, {"spec/openapi.json": rest_document("/shelves")})

    run("init spec spec/openapi.json --locales en,de")

    assert (tmp_path / "spec/model/api.yaml").is_file()


@pytest.mark.parametrize(
    ("address", "download"),
    [
        ("https://example.com/api/v3", "curl -fLO https://example.com/api/v3"),
        ("https://example.com/openapi.yaml", "curl -fLO https://example.com/openapi.yaml"),
        ("https://example.com/api.git", "git clone https://example.com/api.git"),
        ("git@example.com:team/api.git", "git clone git@example.com:team/api.git"),
    ],
)
def test_a_url_in_place_of_the_folder_is_refused(run, tmp_path, address, download):
    message = " ".join(run(f"init {address} --locales en,de", exit_code=2).stderr.split())

    assert [path.name for path in tmp_path.iterdir()] == ["lamp.yaml"]
    assert f"`{download}`" in message
    assert "`apiglot init api SOURCE --locales en,de`" in message


def test_standard_input_in_place_of_the_folder_is_refused(run):
    assert find_command(run("init - --locales en,de", exit_code=2)) == "init api - --locales en,de"


@pytest.mark.parametrize("has_folders", [True, False])
def test_init_gives_git_attributes_only_to_its_own_files(run, tmp_path, has_folders):
    theirs = ["run.bat", "lamp.yaml"]
    if has_folders:
        theirs += [*APPLICATION, "model/user.py", "docs/notes.md", "docs/v1/reference/intro.md"]
    write(tmp_path, {path: APPLICATION.get(path, "text\r\n") for path in theirs if path != "lamp.yaml"})
    git(tmp_path, "init", "-q")

    run("init . lamp.yaml --locales en,de --commit-pages")

    ours = ["apiglot.yml", "model/api.yaml", "locales/light.pot", f"{CATALOGS}/light.po", "docs/de/reference/index.md"]
    report = subprocess.check_output(["git", "check-attr", "--all", *theirs, *ours], text=True).splitlines()
    assert {line.partition(":")[0] for line in report} == set(ours)
    assert {f"{path}: eol: lf" for path in ours} <= set(report)
    assert "line endings" not in run("check").output


COPIES = {
    f"{CATALOGS}/light.po": [f"{CATALOGS}/{name}.po" for name in ("light.backup", "light (1)", "messages")],
    f"{CATALOGS}/ui.po": [f"{CATALOGS}/ui-2026.po"],
    "locales/light.pot": ["locales/light.backup.pot", "locales/light-old.pot"],
}


def test_copies_of_catalogs_are_left_alone_also_after_their_group_is_gone(run, tmp_path):
    run(INIT)
    copies = {copy: (tmp_path / path).read_bytes() for path, names in COPIES.items() for copy in names}
    for path, content in copies.items():
        (tmp_path / path).write_bytes(content)

    run("update")
    assert "locale-unread" not in run("check").output
    write(tmp_path, {"lamp.yaml": LAMP.replace("light.example", "air.example")})
    run("import --update")
    run("update")

    assert snapshot(tmp_path).items() >= copies.items()
    assert list(tmp_path.glob("locales/**/light.po*")) == []


def test_a_translation_that_only_a_copy_has_is_reported(run, tmp_path):
    run(INIT)
    text = (tmp_path / CATALOGS / "light.po").read_text(encoding="utf-8")
    copy = {f"{CATALOGS}/light (1).po": text.replace('light."\nmsgstr ""', 'light."\nmsgstr "Sie leuchtet."')}
    before = snapshot(write(tmp_path, copy) / "locales")

    for command in ("update", "check"):
        assert re.search(r"light \(1\)\.po.*not read.*LC_MESSAGES/light\.po", run(command).output)

    assert snapshot(tmp_path / "locales") == before


def test_a_stale_catalog_of_a_renamed_group_is_merged(run, tmp_path):
    run(INIT)
    text = (tmp_path / CATALOGS / "light.po").read_text(encoding="utf-8")
    write(tmp_path, {"lamp.yaml": LAMP.replace("light.example", "air.example")})
    run("import --update")
    write(tmp_path, {f"{CATALOGS}/light.po": text.replace('light."\nmsgstr ""', 'light."\nmsgstr "Sie leuchtet."')})

    run("update")

    assert "Sie leuchtet." in (tmp_path / CATALOGS / "air.po").read_text(encoding="utf-8")
    assert not (tmp_path / CATALOGS / "light.po").exists()


def test_the_catalog_of_a_renamed_group_is_merged_even_without_its_references(run, tmp_path):
    run(INIT)
    write(tmp_path, {f"{CATALOGS}/light.po": 'msgid "A lamp gives light."\nmsgstr "Sie leuchtet."\n'})
    write(tmp_path, {"lamp.yaml": LAMP.replace("light.example", "air.example")})

    run("import --update")

    assert "Sie leuchtet." in (tmp_path / CATALOGS / "air.po").read_text(encoding="utf-8")
