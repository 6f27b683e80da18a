"""No command deletes or replaces a file that Apiglot did not write."""

import random
import shutil
from functools import partial

import pytest

from tests.support.command_line import run_line
from tests.support.small_sources import FAN, LAMP, rest_document, snapshot, write

PAGE = "---\ntitle: A copy\ngenerated_by: apiglot\n---\n\nMy notes.\n"
SCHEMA = '{"$schema":"http://json-schema.org/draft-07/schema#"}'
WEB_ROOT = {
    ".DS_Store": "",
    ".git/HEAD": "ref: refs/heads/gh-pages",
    ".nojekyll": "\n",
    "CNAME": "a.example.com",
    "blog/404.html": "404",
    "blog/post.html": "post",
    "llms.txt": "# Mine\n\n- [English](en/llms.txt)",
    "robots.txt": "User-agent: *",
    "v1.0/index.html": "an earlier release",
}
HOST = "site_name: Host\nmarkdown_extensions: [{apiglot.guest: {sources: [../crds]}}]\n"


@pytest.fixture
def run(tmp_path):
    write(tmp_path, {"crds/lamp.yaml": LAMP, "crds/fan.yaml": FAN})
    return partial(run_line, cwd=tmp_path)


def assert_intact(root, files):
    assert {name: (root / name).read_text() for name in files if (root / name).exists()} == files


def remove_file_lists(root):
    """Make output look like that of an earlier release, or of a copy that left out hidden files."""
    for path in list(root.rglob(".apiglot-*")):
        path.unlink()


@pytest.mark.slow
def test_a_site_does_not_replace_the_users_home_page(run, tmp_path):
    before = snapshot(write(tmp_path / "pub", {**WEB_ROOT, "index.html": "mine"}))

    assert "index.html: already exists" in run("build crds --site pub", exit_code=3).stderr
    assert snapshot(tmp_path / "pub") == before


@pytest.mark.slow
def test_the_llms_txt_at_the_root_is_updated_even_without_a_file_list(run, tmp_path):
    run("build crds --site pub --title Old")
    remove_file_lists(tmp_path / "pub")

    run("build crds --site pub --title New")

    assert "- [New](en/llms.txt)" in (tmp_path / "pub/llms.txt").read_text()


@pytest.mark.slow
@pytest.mark.parametrize("has_file_list", [True, False])
def test_a_site_is_updated_between_other_files(run, tmp_path, has_file_list):
    site = write(tmp_path / "pub", WEB_ROOT)
    (site / "latest").symlink_to("v1.0")
    run("build crds --site pub")
    inside = {"en/notes.html": "mine", "en/reference/air/Thumbs.db": "", "notes.txt": "mine"}
    write(site, inside)
    (tmp_path / "crds/fan.yaml").unlink()
    if not has_file_list:
        remove_file_lists(site)

    run("build crds --site pub")

    assert_intact(site, WEB_ROOT | inside)
    assert (site / "latest").is_symlink()
    assert [path for path, content in snapshot(site).items() if b"A fan gives" in content or "fan" in path] == []
    assert (site / "en/reference/light/lamp-v1/index.html").is_file()


@pytest.mark.slow
def test_a_file_in_a_skipped_locale_is_not_adopted(run, project):
    run("import ../crds", cwd=project)
    run("build", cwd=project)
    write(project, {"site/uk/mine.txt": "mine"})

    for command in ("build --locale en", "build"):
        run(command, cwd=project)
        assert (project / "site/uk/index.html").is_file()

    assert_intact(project, {"site/uk/mine.txt": "mine"})


@pytest.mark.parametrize("has_file_list", [True, False])
@pytest.mark.parametrize("form", ["markdown", "hugo", "markdown --by group"])
def test_an_export_leaves_another_export_in_a_subfolder(run, tmp_path, form, has_file_list):
    run(f"generate crds --format {form} --output docs")
    run(f"generate crds/fan.yaml --format {form} --output docs/fans")
    if not has_file_list:
        remove_file_lists(tmp_path)
    before = snapshot(tmp_path / "docs/fans")

    run(f"generate crds/lamp.yaml --format {form} --output docs")

    assert snapshot(tmp_path / "docs/fans") == before
    assert not list((tmp_path / "docs").glob("air*"))


@pytest.mark.parametrize("has_file_list", [True, False])
@pytest.mark.parametrize("folder", [".", "docs"])
def test_an_export_leaves_the_pages_of_the_site(run, project, folder, has_file_list):
    run("import ../crds", cwd=project)
    run("generate", cwd=project)
    if not has_file_list:
        remove_file_lists(project)
    before = snapshot(project / "docs")

    run(f"generate --locale en --format markdown --output {folder}", cwd=project)

    assert snapshot(project / "docs").items() >= before.items()


@pytest.mark.parametrize("has_file_list", [True, False])
def test_stale_pages_partials_and_schemas_are_removed_and_the_users_are_kept(run, project, tmp_path, has_file_list):
    write(tmp_path, {"shop.json": rest_document("/a")})
    for command in ("import ../crds --source api", "generate", "schemas schemas"):
        run(command, cwd=project)
    own = {"docs/en/_partials/mine.md": ":   Mine.", "docs/en/reference/mine.md": "Mine.", "schemas/en/my.json": SCHEMA}
    write(project, own)
    if not has_file_list:
        remove_file_lists(project)

    for command in ("import ../shop.json --source api", "generate", "schemas schemas"):
        run(command, cwd=project)

    assert_intact(project, own)
    assert {path.name for path in (project / "docs/en/_partials").rglob("*.md")} == {"mine.md"}
    assert not [*project.glob("docs/*/reference/light"), *project.glob("schemas/*/light*")]


def test_a_handwritten_partial_with_the_name_of_a_generated_one_stops_the_command(run, project):
    write(project, {"docs/en/_partials/limit.md": ":   Mine."})
    run("import ../crds", cwd=project)

    assert "docs/en/_partials/limit.md: already exists" in run("generate", exit_code=3, cwd=project).stderr


@pytest.mark.parametrize(
    ("command", "mine"),
    [
        ("generate --format markdown --output api/{locale}", "api/en/light/lamp-v1.md"),
        ("schemas editor", "editor/en/all.json"),
    ],
)
def test_a_file_in_the_way_is_named_with_its_output_folder(run, project, command, mine):
    run("import ../crds", cwd=project)
    write(project, {mine: "Mine."})

    assert f"{mine}: already exists" in run(command, exit_code=3, cwd=project).stderr


def test_update_keeps_the_catalogs_of_another_program(run, project):
    header = 'msgid ""\nmsgstr ""\n"POT-Creation-Date: 2026-01-01\\n"\n"Content-Type: text/plain; charset=UTF-8\\n"\n\n'
    own = {
        "locales/django.pot": f'{header}msgid "Log in"\nmsgstr ""\n',
        "locales/uk/LC_MESSAGES/django.po": f'{header}msgid "Log in"\nmsgstr "Увійти"\n',
    }
    write(project, own)

    for command in ("import ../crds", "update", "update"):
        run(command, cwd=project)

    assert_intact(project, own)


def test_a_clone_without_the_file_lists_is_up_to_date(run, project):
    for command in ("import ../crds", "update", "generate"):
        run(command, cwd=project)
    remove_file_lists(project)

    run("check --only pages", cwd=project)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.ci_cases(seed=[0])
def test_scattered_files_survive_any_sequence_of_commands(run, project, tmp_path, seed):
    chance = random.Random(seed)
    write(project, {"../host/mkdocs.yml": HOST, "../host/docs/index.md": "# Host"})
    commands = [
        "update",
        "generate",
        "build",
        "build --locale en",
        "schemas schemas",
        "generate --locale en --format markdown --output api",
        "generate --locale en --format hugo --output api/hugo",
        "generate --locale uk --format markdown --output . --by group",
        "stubs -f ../host/mkdocs.yml",
    ]
    contents = {".md": [PAGE, ":   Mine."], ".json": [SCHEMA], ".html": ["<p>Mine."], ".txt": ["Mine."], ".orig": [""]}
    for command in ("import ../crds", *commands):
        run(command, cwd=project)
    foreign = {}

    for step, command in enumerate(chance.choices(commands, k=12)):
        folders = sorted(path for top in (project, tmp_path / "host") for path in (top, *top.rglob("*/")))
        folders = [path for path in folders if path.is_dir() and "templates" not in path.parts]
        for number, folder in enumerate(chance.sample(folders, 25)):
            suffix = chance.choice(sorted(contents))
            # With a shared name, a page in docs/ could need the place of a file in site/, and the build would refuse.
            stem = f"mine{step}-{number}"
            name = chance.choice(
                [f"{stem}{suffix}", f"{stem}/index{suffix}", ".DS_Store", "Thumbs.db", "._a.yaml", "._a.po"]
            )
            foreign[(folder / name).relative_to(tmp_path).as_posix()] = chance.choice(contents[suffix])
        write(tmp_path, foreign)
        shutil.rmtree(tmp_path / "crds")
        sources = chance.choice([[LAMP], [FAN], [LAMP, FAN], [LAMP, rest_document("/a")]])
        write(tmp_path, {f"crds/{number}.yaml": text for number, text in enumerate(sources)})

        for each in ("import ../crds", command):
            run(each, cwd=project)
            assert_intact(tmp_path, foreign)


@pytest.mark.slow
@pytest.mark.parametrize("path", ["404.html", "en/reference/air/fan-v1/index.html"])
def test_a_site_without_a_file_list_does_not_prove_every_file_in_its_folders(run, tmp_path, path):
    run("build crds/lamp.yaml --site pub")
    remove_file_lists(tmp_path / "pub")
    write(tmp_path / "pub", {path: "mine"})

    assert f"{path}: already exists" in run("build crds --site pub", exit_code=3).stderr
    assert_intact(tmp_path / "pub", {path: "mine"})
