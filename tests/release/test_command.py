"""`make release` rewrites every pin, in this repository as it is today and after any release."""

import re
import tomllib

import pytest
from apiglot.listing.translated_pages import compute_checksum

from tools.release.__main__ import ROOT, list_pinned_files, main
from tools.release.pins import find_unknown_pins, rewrite_pins
from tools.release.record import Release, read_previous

URL = "https://github.com/example/apiglot"
MOVED = "https://github.com/Other-Team/api.glot"
FIRST = Release("example/apiglot", "90.9.0")


def release(tree, version="90.9.0", url=URL, *options):
    return main(["--version", version, "--url", url, *options], tree)


def read_tree(tree):
    return {path.relative_to(tree).as_posix(): path.read_text("utf-8") for path in tree.rglob("*") if path.is_file()}


@pytest.mark.maintainer
def test_every_pin_and_install_instruction_has_a_form_that_a_release_rewrites():
    previous = read_previous((ROOT / "pyproject.toml").read_text("utf-8"))

    unknown = [
        f"{name}:{line}: {text}"
        for name in list_pinned_files(ROOT)
        for line, text in find_unknown_pins((ROOT / name).read_text("utf-8"), previous)
    ]

    assert [] == unknown, "use a form that tools/release/pins.py lists"


@pytest.mark.parametrize("previous", [None, FIRST])
@pytest.mark.parametrize(
    "line",
    [
        "pip install apiglot",
        "pip3 install --user -U 'apiglot[translate]'",
        "`pipx install path/to/clone`",
        "pip install ../apiglot",
        "pip install dist/apiglot-0.6.0-py3-none-any.whl",
        "uvx apiglot build",
        "pipx inject mkdocs apiglot",
        "uv add --dev apiglot",
        "apiglot>=0.6",
        "apiglot==90.9.0rc1",
        "apiglot @ git+https://example.org/a",
        "uv tool install git+https://github.com/OWNER/apiglot",
        "uses: OWNER/apiglot@v0.6.0",
        "uses: example/apiglot@main",
        "uses: somebody/apiglot/.github/workflows/docs.yml@v90.9.0",
        "git clone https://github.com/example/apiglot",
        "See https://example.github.io/apiglot/.",
        "Apiglot is not on PyPI.",
        "Replace `COMMIT`.",
    ],
)
def test_another_form_is_found(line, previous):
    assert [2] == [number for number, _ in find_unknown_pins(f"Text.\n{line}\n", previous)]


def test_a_version_is_not_pinned_by_name_before_the_first_release():
    assert list(find_unknown_pins("pip install apiglot==0.6.0", None))


@pytest.mark.parametrize(
    "line",
    [
        "pip install openai",
        "pip install -r requirements.txt && apiglot build",
        "pipx inject apiglot mkdocs-macros-plugin",
        "`pip install -e .`, then `apiglot diff`",
        "CODEOWNERS",
        "the branch `apiglot/translations`",
    ],
)
def test_other_text_is_no_pin(line):
    assert [] == list(find_unknown_pins(line, None))


def test_each_form_is_rewritten_and_the_notes_go():
    before = """\
Start.

Replace [`OWNER` and `COMMIT`](installation.md#placeholders).

1. Add it.
   <a href="../../../en/guides/installation/#placeholders">`OWNER`</a>

pipx install git+https://github.com/OWNER/apiglot@COMMIT
Use `OWNER/apiglot@COMMIT` or OWNER/apiglot/.github/workflows/docs.yml@COMMIT.
  - repo: https://github.com/OWNER/apiglot
    rev: COMMIT
"""
    after = """\
Start.

1. Add it.

pipx install apiglot==90.9.0
Use `example/apiglot@v90.9.0` or example/apiglot/.github/workflows/docs.yml@v90.9.0.
  - repo: https://github.com/example/apiglot
    rev: v90.9.0
"""

    assert [] == list(find_unknown_pins(before, None))
    assert after == rewrite_pins(before, None, FIRST)


@pytest.mark.maintainer
def test_a_release_leaves_no_placeholder_and_records_its_urls(tree):
    assert 0 == release(tree)

    project = tomllib.loads((tree / "pyproject.toml").read_text("utf-8"))["project"]
    assert ("90.9.0", URL) == (project["version"], project["urls"]["Repository"])
    assert "https://example.github.io/apiglot/en/guides/" == project["urls"]["Documentation"]
    for name in list_pinned_files(tree):
        text = (tree / name).read_text("utf-8")
        assert not re.search(r"\bOWNER\b|\bCOMMIT\b|installation\S*#placeholders|PyPI", text), name
    assert "`pipx install apiglot==90.9.0`" in (tree / "README.md").read_text("utf-8")
    assert "uses: example/apiglot@v90.9.0\n" in (tree / "docs/ko/guides/publishing.md").read_text("utf-8")


@pytest.mark.maintainer
def test_a_later_release_leaves_nothing_of_the_earlier_one(tree):
    assert [0, 0] == [release(tree), release(tree, "v90.10.0", f"{MOVED}.git")]

    files = read_tree(tree)
    assert ["CHANGELOG.md"] == [name for name, text in files.items() if "90.9.0" in text]
    assert [] == [name for name, text in files.items() if re.search(r"example(?:\.github\.io)?/apiglot", text)]
    assert "https://other-team.github.io/api.glot/en/guides/" in files["README.md"]
    assert 0 == release(tree, "90.10.0", "", "--check")


def test_pins_follow_after_the_version_was_raised_by_hand(tree):
    release(tree)
    (tree / "pyproject.toml").write_text(read_tree(tree)["pyproject.toml"].replace('"90.9.0"', '"90.10.0.dev0"'))

    assert 0 == release(tree, "90.10.0", "")
    assert ["CHANGELOG.md"] == [name for name, text in read_tree(tree).items() if "90.9.0" in text]


def test_the_check_writes_nothing_and_fails_for_another_tag_or_repository(tree, capsys):
    release(tree)
    before = read_tree(tree)

    assert 0 == release(tree, "v90.9.0", URL, "--check")
    assert 1 == release(tree, "v90.10.0", URL, "--check")
    assert 1 == release(tree, "v90.9.0", MOVED, "--check")
    assert before == read_tree(tree)
    assert "would change README.md" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("version", "url", "expected"),
    [
        ("", URL, "VERSION must be three numbers"),
        ("90.9", URL, "VERSION must be three numbers"),
        ("90.9.0rc1", URL, "VERSION must be three numbers"),
        ("0.0.1", URL, "or higher"),
        ("90.9.1", URL, "CHANGELOG.md: there is no section `## 90.9.1`"),
        ("90.9.0", "https://gitlab.com/example/apiglot", "URL must be"),
        ("90.9.0", "https://secret@github.com/example/apiglot", "URL must be"),
        ("90.9.0", "https://github.com/OWNER/NAME", "URL must be"),
        ("90.9.0", f"{URL}/tree/main", "URL must be"),
    ],
)
def test_bad_input_is_refused_in_one_line(tree, capsys, version, url, expected):
    before = read_tree(tree)

    assert 2 == release(tree, version, url)

    (line,) = capsys.readouterr().err.splitlines()
    assert expected in line
    assert "secret" not in line
    assert before == read_tree(tree)


def test_the_first_release_needs_a_url(tmp_path, capsys):
    (tmp_path / "pyproject.toml").write_text('[project]\nversion = "0.1.0"\n')

    assert 2 == release(tmp_path, url="")
    assert "add URL=" in capsys.readouterr().err


def test_an_unknown_pin_in_the_last_file_stops_the_release_before_it_writes(tree, capsys):
    (tree / "templates/scaffold/zebra.jinja").write_text("\nrun: pip install apiglot\n")
    before = read_tree(tree)

    assert 2 == release(tree)
    assert capsys.readouterr().err.startswith("templates/scaffold/zebra.jinja:2: cannot rewrite `pip install apiglot`")
    assert before == read_tree(tree)


def test_the_site_of_an_owner_is_at_the_root_of_its_host():
    assert "https://team.github.io/en/guides/" == Release("Team/team.github.io", "1.0.0").manual


def test_a_release_keeps_a_current_translation_current_and_no_other(tree):
    assert 0 == release(tree)
    pin = "Run `pipx install apiglot==90.9.0`.\n"
    pages = {"en": "", "uk": compute_checksum(pin.encode()), "ko": "v00000000"}
    for locale, checksum in pages.items():
        front_matter = f"---\ntranslated_from: {checksum}\n---\n" if checksum else ""
        (tree / f"docs/{locale}/guides/new.md").write_text(front_matter + pin)

    assert 0 == release(tree, "90.10.0")

    english, ukrainian, korean = ((tree / f"docs/{locale}/guides/new.md").read_text() for locale in pages)
    assert pin != english
    assert compute_checksum(english.encode()) in ukrainian
    assert "v00000000" in korean
