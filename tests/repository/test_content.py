"""`make content` gives the site of an edited clone its own repository, which works with the Apiglot that it pins."""

import json
import shlex
import shutil
import sys
from pathlib import Path
from typing import NamedTuple

import pytest
import yaml
from apiglot.files.plan import read_tree
from apiglot.listing.translated_pages import compute_checksum, read_checksum, read_front_matter

from tests.support.git_commands import git
from tests.support.git_settings import list_checkout_files
from tests.support.guide_runner import ROOT, Block, Reader, read_blocks
from tests.support.installations import install, output
from tests.support.own_site import read_steps
from tests.support.programs import run_program
from tests.support.small_sources import write
from tools.content.__main__ import main
from tools.content.edits import adapt_settings, remove_links_to_manual
from tools.content.selection import find_program_commit, list_site_files

LOCALES = ("en", "uk", "ko")
GENERATED = [f"docs/{locale}/{folder}" for locale in LOCALES for folder in ("reference", "_partials")]
IDENTITY = {f"GIT_{role}_{part}": "a" for role in ("AUTHOR", "COMMITTER") for part in ("NAME", "EMAIL")}
HOOK = "def on_page_markdown(markdown, **kwargs):\n    return markdown.replace('@team@', 'the storage team')\n"


def commit(folder):
    git(folder, "add", "-A")
    git(folder, "commit", "-qm", "Work")
    return git(folder, "rev-parse", "HEAD").strip()


def start_repository(folder, files):
    write(folder, files)
    git(folder, "init", "-q", "-b", "main")
    return commit(folder)


def run_in_clone(clone, *command):
    """Run a command with the clone's code and templates, and the packages of this environment."""
    variables = {"PYTHONPATH": str(clone / "generator"), "MAKEFLAGS": "", "PYTHONDONTWRITEBYTECODE": ""}
    return run_program(*command, cwd=clone, **variables, **IDENTITY).stdout


class Handover(NamedTuple):
    clone: Path
    content: Path
    commit: str
    printed: str
    apiglot: Path
    """The program that the content repository pins."""


@pytest.fixture(scope="module")
def handover(tmp_path_factory):
    """A clone with the README's edits, a page, a hook and an uncommitted edit, and the repository made from it."""
    top = tmp_path_factory.mktemp("handover")
    clone, content = top / "apiglot", top / "reference"
    for name in list_checkout_files(ROOT):
        if not name.startswith("tests/") or name == "tests/conftest.py":  # The others only take time.
            (clone / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, clone / name, follow_symlinks=False)
    start_repository(clone, {})

    owner = Reader(clone)
    for block in read_blocks(ROOT / "README.md"):
        if block.title.startswith(("model/", "templates/")):
            owner.follow(block)
    owner.follow(Block("yaml", "Add to mkdocs.yml", "hooks: [hooks/team.py]\n"))
    write(clone, {"hooks/team.py": HOOK, "docs/en/howto/help.md": "# Help\n\nAsk @team@.\n"})
    write(clone, {"docs/en/reference/sketch.svg": "<svg/>", "README.md": "# Ours\n"})
    run_in_clone(clone, sys.executable, "-m", "apiglot", "sync")
    head = commit(clone)
    owner.follow(Block("jinja", "Add to templates/definition.md.j2", "\n{{ _('Not committed.') }}\n"))

    before = git(clone, "status", "--porcelain"), read_tree(clone / ".git")
    recipe, _ = read_steps("content-only")
    options = ("--no-print-directory", f"--old-file={sys.prefix}/.runtime", f"VENV={sys.prefix}")
    printed = run_in_clone(clone, *shlex.split(recipe.text), *options)
    assert before[1] == read_tree(clone / ".git")
    assert before[0] == git(clone, "status", "--porcelain")

    workflow = yaml.safe_load((content / ".github/workflows/apiglot.yml").read_text(encoding="utf-8"))
    assert workflow["env"] == {
        "APIGLOT_PACKAGE": f"git+{clone.as_uri()}@{head}",
        "APIGLOT_ACK": ".github/acknowledgements.yml",
    }
    programs = install(workflow["env"]["APIGLOT_PACKAGE"], top / "environment")
    return Handover(clone, content, head, printed, programs / "apiglot")


@pytest.fixture
def checkout(handover, tmp_path):
    """What CI or a colleague gets."""
    git(tmp_path, "clone", "-q", str(handover.content), "reference")
    return tmp_path / "reference"


@pytest.mark.slow
@pytest.mark.maintainer
class TestHandover:
    def test_only_the_content_is_committed(self, handover):
        files = git(handover.content, "ls-files").splitlines()

        assert {path for path in files if not path.startswith(("model/", "locales/"))} == {
            *(".gitattributes", ".gitignore", ".pre-commit-config.yaml", "LICENSE", "NOTICE", "README.md"),
            *(".github/acknowledgements.yml", ".github/workflows/apiglot.yml", "apiglot.yml", "mkdocs.yml"),
            *(f"docs/{locale}/index.md" for locale in LOCALES),
            *("docs/en/assets/columns.css", "docs/en/howto/help.md", "docs/en/reference/sketch.svg"),
            *("hooks/team.py", "templates/resource.md.j2"),
        }
        assert "" == git(handover.content, "status", "--porcelain")
        assert f"@{handover.commit}\n" in (handover.content / "README.md").read_text(encoding="utf-8")

    def test_the_report_names_what_was_left_out_and_the_next_steps(self, handover):
        assert "left out what is not committed: templates/definition.md.j2\n" in handover.printed
        assert f"1. Push commit {handover.commit[:9]} to an HTTPS URL" in handover.printed
        assert "copy what you still need: README.md\n" in handover.printed
        assert "Not committed." not in (handover.content / "locales/ui.pot").read_text(encoding="utf-8")

    def test_the_pinned_apiglot_builds_checks_and_compares_the_same_reference(self, handover, checkout):
        output(handover.apiglot, "sync", cwd=checkout)
        output(handover.apiglot, "build", "--strict", cwd=checkout)
        findings = json.loads(output(handover.apiglot, "check", "--format", "json", cwd=checkout))["findings"]

        assert "" == git(checkout, "status", "--porcelain")
        assert [] == [finding for finding in findings if finding["severity"] != "notice"]
        assert read_tree(handover.clone, *GENERATED) == read_tree(checkout, *GENERATED) != {}
        assert [] == list(checkout.glob("site/*/guides"))
        assert "model-written" in (checkout / "site/en/index.html").read_text(encoding="utf-8")
        assert "Ask the storage team." in (checkout / "site/ko/howto/help/index.html").read_text(encoding="utf-8")

        model = checkout / "model/storage/storage-class-v1.yaml"
        model.write_text(model.read_text(encoding="utf-8").replace("name: encrypted", "name: locked"), "utf-8")
        diff = (handover.apiglot, "diff", "main...", "--ack", ".github/acknowledgements.yml")
        assert "StorageClass.encrypted" in run_program(*diff, cwd=checkout, exit_code=1).stdout

    def test_later_corrections_are_taken_in(self, handover, checkout):
        clone = checkout.with_name("apiglot")
        git(checkout.parent, "clone", "-q", str(handover.clone), clone.name)
        model = clone / "model/parameters.yaml"
        model.write_text(model.read_text(encoding="utf-8").replace("Restricts the", "Limits the"), "utf-8")
        output(handover.apiglot, "sync", cwd=clone)
        corrected = commit(clone)

        _, recipe = read_steps("content-only")
        Reader(checkout).run(recipe.text.replace("OLD", handover.commit).replace("NEW", corrected))
        output(handover.apiglot, "sync", cwd=checkout)

        assert git(checkout, "status", "--porcelain", "model")
        assert read_tree(clone, *GENERATED) == read_tree(checkout, *GENERATED)


@pytest.mark.parametrize(
    ("target", "message"),
    [("full", "Not an empty folder"), ("full/notes", "Not an empty folder"), ("clone/new", "Inside the clone")],
)
def test_an_unsuitable_folder_is_refused(tmp_path, capsys, target, message):
    start_repository(tmp_path / "clone", {"generator/main.py": ""})
    write(tmp_path, {"full/notes": "Mine."})
    before = read_tree(tmp_path)

    assert 2 == main([str(tmp_path / target)], tmp_path / "clone")
    assert message in capsys.readouterr().err
    assert before == read_tree(tmp_path)


def test_a_folder_without_history_is_refused(tmp_path, capsys):
    write(tmp_path, {"download/apiglot.yml": ""})

    assert 2 == main([str(tmp_path / "new")], tmp_path / "download")
    assert "Use a clone." in capsys.readouterr().err


def test_a_site_with_an_error_leaves_nothing_behind(tmp_path, capsys):
    files = {"generator/main.py": "", "apiglot.yml": "locales: [en]\nsite: false\n", "model/a/b-v1.yaml": "kind: ["}
    start_repository(tmp_path / "clone", files)

    assert 2 == main([str(tmp_path / "new")], tmp_path / "clone")
    assert "model/a/b-v1.yaml" in capsys.readouterr().err
    assert not (tmp_path / "new").exists()


def test_the_owners_templates_and_guides_are_found_after_a_merge_of_a_newer_program(tmp_path):
    templates = {"templates/mine.j2": "1", "templates/theirs.j2": "1"}
    start_repository(tmp_path, {"generator/apiglot/a.py": "1", "docs/en/guides/rest.md": "1", **templates})
    git(tmp_path, "switch", "-qc", "owner")
    write(tmp_path, {"templates/mine.j2": "2", "docs/en/guides/ours.md": "", "docs/de/guides/rest.md": ""})
    commit(tmp_path)
    git(tmp_path, "switch", "-q", "main")
    write(tmp_path, {"generator/apiglot/a.py": "2", "templates/theirs.j2": "2", "docs/en/guides/new.md": ""})
    commit(tmp_path)
    git(tmp_path, "switch", "-q", "owner")
    git(tmp_path, "merge", "-qm", "Upgrade", "main")

    assert ["docs/en/guides/ours.md", "templates/mine.j2"] == list_site_files(tmp_path, find_program_commit(tmp_path))


def test_a_squashed_history_hides_no_own_guide_and_no_template_with_own_texts(tmp_path):
    built_in = '#: templates/theirs.j2\nmsgid "Fields"\nmsgstr ""\n'
    files = {
        "generator/apiglot/a.py": "",
        "generator/apiglot/bundled/locales/ui.pot": built_in,
        "locales/ui.pot": f'{built_in}\n#: templates/mine.j2\nmsgid "Ask us."\nmsgstr ""\n',
        "docs/en/guides/index.md": "---\nnav_sections:\n  Start: [rest.md]\n---\n",
        **dict.fromkeys(("docs/en/guides/rest.md", "docs/uk/guides/rest.md", "docs/en/guides/images/rest.png"), ""),
        **dict.fromkeys(("docs/en/guides/ours.md", "templates/mine.j2", "templates/theirs.j2"), ""),
    }
    head = start_repository(tmp_path, files)

    assert ["docs/en/guides/ours.md", "locales/ui.pot", "templates/mine.j2"] == list_site_files(tmp_path, head)


@pytest.mark.parametrize("has_changed_theme", [False, True])
def test_the_settings_name_the_theme_only_if_the_owner_changed_it(tmp_path, has_changed_theme):
    theme = "theme:\n  custom_dir: templates/theme\n  name: material\n"
    write(tmp_path, {"apiglot.yml": "commit_pages: true\ntitle: Lamps", "mkdocs.yml": theme})
    if has_changed_theme:
        write(tmp_path, {"templates/theme/main.html": ""})

    adapt_settings(tmp_path)

    assert {"title": "Lamps", "commit_pages": False} == yaml.safe_load((tmp_path / "apiglot.yml").read_bytes())
    assert has_changed_theme == ("custom_dir" in yaml.safe_load((tmp_path / "mkdocs.yml").read_bytes())["theme"])


GUIDES = "## Guides {#guides}\n\nSee the [manual](guides/index.md).\n\n[Read](guides/reading.md)\n{ .home-links }\n"
OURS = "[Ours](guides/ours.md)\n{ .home-links }"


@pytest.mark.parametrize(
    ("section", "kept"),
    [
        (GUIDES, ""),
        (f"{GUIDES}\n## Contact\n\nCall us.\n", "\n## Contact\n\nCall us.\n"),
        (GUIDES.replace("{ .home-links }", OURS), f"\n## Guides {{#guides}}\n\n{OURS}\n"),
        ("Welcome.\n", "\nWelcome.\n"),
    ],
)
def test_a_home_page_loses_only_the_manual_and_keeps_the_state_of_its_translations(tmp_path, section, kept):
    page = f"# Home\n\n{section}"
    checksums = {"uk": compute_checksum(page.encode()), "ko": "v00000000"}
    write(tmp_path, {"en/index.md": page, "en/guides/ours.md": ""})
    write(
        tmp_path, {f"{code}/index.md": f"---\ntranslated_from: {old}\n---\n{page}" for code, old in checksums.items()}
    )

    remove_links_to_manual(tmp_path, "en")

    english, ukrainian, korean = ((tmp_path / code / "index.md").read_bytes() for code in LOCALES)
    assert f"# Home\n{kept}" == english.decode()
    assert ukrainian.endswith(english)
    assert compute_checksum(english) == read_checksum(read_front_matter(ukrainian))
    assert "v00000000" == read_checksum(read_front_matter(korean))
