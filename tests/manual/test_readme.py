"""The README's examples work, and its figures and links match the manual."""

import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.compat.archives import NEWEST, unpack
from tests.support.guide_runner import ROOT, Block, Reader, parse_blocks, read_blocks

GUIDES = ROOT / "docs/en/guides"
README = (ROOT / "README.md").read_text(encoding="utf-8")
OPENAPI = """\
openapi: 3.0.3
info: {title: Lamps, version: "1"}
paths:
  /lamps:
    get:
      tags: [Lamps]
      description: Returns every lamp in the house.
      responses: {"200": {description: The lamps.}}
"""
GREENHOUSE = "reference/garden/greenhouse-v1/index.html"
GERMAN = "Das ist die deutsche Beschreibung"  # As the title of an operation, a sentence has no full stop.


def read_job(command: str) -> list[Block]:
    """Return the code blocks of the first section of the README that shows a command."""
    for section in re.split(r"\n###? ", README):
        blocks = parse_blocks(section)
        if any(command in block.text for block in blocks):
            return blocks
    pytest.fail(f"no code block of the README has `{command}`")


def read_inline_command(start: str) -> str:
    """Return the code span of the README that starts with these words."""
    (command,) = re.findall(rf"`({start} .*?)`", README)
    return command


def translate(project: Path, msgid: str, msgstr: str) -> None:
    """Fill in a German entry, as a translator does in a text editor."""
    empty = f'msgid "{msgid}"\nmsgstr ""'
    (catalog,) = (path for path in project.glob("locales/de/LC_MESSAGES/*.po") if empty in path.read_text("utf-8"))
    catalog.write_text(catalog.read_text("utf-8").replace(empty, f'msgid "{msgid}"\nmsgstr "{msgstr}"'), "utf-8")


def publish_in_german(reader: Reader, msgid: str, page: str) -> str:
    """Take the README's steps after `init`, translating one message, and return a page of the German site."""
    start, publish = read_job("apiglot stats")
    reader.follow(start)
    translate(reader.folder, msgid, f"{GERMAN}.")
    reader.follow(publish)
    return (reader.folder / "site/de" / page).read_text(encoding="utf-8")


@pytest.fixture
def reader(tmp_path: Path) -> Reader:
    """A shell in a folder that has CRDs and an OpenAPI document."""
    (tmp_path / "crds").mkdir()
    shutil.copy(GUIDES / "greenhouse.yaml", tmp_path / "crds")
    (tmp_path / "openapi.yaml").write_text(OPENAPI, encoding="utf-8")
    return Reader(tmp_path, in_process=True)


@pytest.mark.maintainer
def test_make_accepts_the_commands_that_install_and_test():
    lines = [line for block in parse_blocks(README) for line in block.text.splitlines()]
    commands = [shlex.split(line, comments=True) for line in lines if line.startswith("make ")]
    commands += [span.split() for span in re.findall(r"`(make .*?)`", README)]

    assert ["make", "test"] in commands
    for command in commands:
        subprocess.run([*command, "--dry-run"], cwd=ROOT, capture_output=True, check=True)


@pytest.mark.maintainer
@pytest.mark.slow
def test_the_edits_of_the_reference_give_the_doc_diff_that_is_shown(sample: Path, tmp_path: Path):
    """The README invites edits of this repository's site, so use the built-in model and a release's templates."""
    project = shutil.copytree(sample, tmp_path / "clone", ignore=shutil.ignore_patterns("templates", ".apiglot"))
    unpack(f"{NEWEST}/templates", project / "templates")
    shutil.copy(ROOT / "Makefile", project)
    options = f"--no-print-directory --include-dir={shlex.quote(str(ROOT))} --old-file=.venv/.runtime"
    make = f"make {options} BIN={Path(sys.executable).parent} BASE=main ARGS="
    # Like the site, the project needs a published draft: only then does `sync` print the lines of outdated entries.
    catalog = project / "locales/ko/LC_MESSAGES/storage.po"
    header, entries = catalog.read_text(encoding="utf-8").split("\n\n", 1)
    entries = entries.replace("\nmsgid ", "\n#, fuzzy\nmsgid ", 1)
    catalog.write_text(f"{header}\n\n# Origin: draft, model-written.\n{entries}", encoding="utf-8")
    reader = Reader(project)
    reader.follow(Block("yaml", ".github/acknowledgements.yml", "acknowledgements:\n"))
    reader.commit()

    for block in read_job("make diff"):
        reader.follow(block._replace(text=block.text.replace("$ make", f"$ MAKEFLAGS= {make}")))

    assert "오브젝트만 나열한다" in (project / "docs/ko/_partials/labelSelector.md").read_text(encoding="utf-8")
    assert "Ask the API team." in (project / "locales/ko/LC_MESSAGES/ui.po").read_text(encoding="utf-8")
    assert "Whether new volumes are encrypted." in (project / "build/diff.html").read_text(encoding="utf-8")


@pytest.mark.slow
def test_the_downloaded_document_is_built_in_three_languages(tmp_path: Path):
    (recipe,) = (block for block in read_blocks(GUIDES / "building.md") if "swagger.json" in block.text)
    download, build = recipe.text.splitlines()
    shutil.copy(ROOT / "tests/specs/one-kind.json", tmp_path / download.rpartition("/")[2])

    Reader(tmp_path).run(build)

    assert all((tmp_path / "kubernetes" / locale / "index.html").is_file() for locale in ("en", "uk", "ko"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "msgid", "page"),
    [
        ("crds/", "How many robots water the beds.", GREENHOUSE),
        ("openapi.yaml", "Returns every lamp in the house.", "reference/operations/lamps/index.html"),
    ],
)
@pytest.mark.maintainer
def test_a_translated_description_reaches_the_site(reader: Reader, source: str, msgid: str, page: str):
    reader.run(read_inline_command("apiglot init api crds/").replace("crds/", source))

    assert GERMAN in publish_in_german(reader, msgid, page)


@pytest.mark.maintainer
@pytest.mark.slow
def test_the_model_in_the_picture_gives_a_translated_page(reader: Reader):
    (path,) = re.findall(r"`api/(model/.*?)`", README)
    (model,) = (block for block in read_blocks(GUIDES / "model.md") if block[:2] == ("yaml", path))

    reader.run(read_inline_command("apiglot init api --locales"))
    reader.follow(model._replace(title=f"api/{path}"))

    assert GERMAN in publish_in_german(reader, "The power of the bulb.", "reference/light/lamp-v1/index.html")


@pytest.mark.maintainer
@pytest.mark.slow
def test_a_site_is_built_without_a_project(reader: Reader):
    reader.run(read_inline_command("apiglot build"))

    assert 'id="Greenhouse.spec-climate"' in (reader.folder / "out/en" / GREENHOUSE).read_text(encoding="utf-8")


@pytest.mark.maintainer
@pytest.mark.slow
def test_the_diff_fails_on_a_removed_field(reader: Reader):
    diff = read_inline_command("apiglot diff")
    crds = reader.folder / "crds/greenhouse.yaml"
    reader.commit()
    reader.run(diff)

    crds.write_text(crds.read_text(encoding="utf-8").replace(" notes:\n", " remarks:\n"), encoding="utf-8")

    with pytest.raises(AssertionError, match=r"Breaking: Greenhouse\.spec\.notes was removed"):
        reader.run(diff)


def list_figures(row: str) -> set[tuple[float, str]]:
    """Return the times and sizes in a row of a table. In "3.95 / 10.18 s", both numbers have the unit."""
    figures = set()
    for numbers, unit in re.findall(r"((?:[\d.]+ / )?[\d.]+)\s(s|kB|MiB)\b", row):
        figures.update((float(number), unit) for number in numbers.split(" / "))
    return figures


@pytest.mark.maintainer
def test_each_row_of_figures_repeats_one_row_of_the_measurements():
    measurements = (ROOT / "tools/MEASUREMENTS.md").read_text(encoding="utf-8")
    measured = [line for line in measurements.splitlines() if line.startswith("|")]
    quoted = [line for line in README.splitlines() if line.startswith("|") and list_figures(line)]

    assert quoted
    for row in quoted:
        assert any(list_figures(row) <= list_figures(source) for source in measured), row


@pytest.mark.maintainer
def test_the_script_for_other_platforms_has_every_command():
    commands = re.findall(r"(?m)(?:^|^\$ |`)(apiglot [^`#\n]+)", README)
    script = (ROOT / ".ci/readme").read_text(encoding="utf-8").splitlines()

    assert commands
    assert {command.strip() for command in commands} <= set(script)
