"""Build the sites that the pictures show. Where a guide shows an edit, the edit is read from that guide."""

import shutil
import subprocess
import sys
from pathlib import Path

import polib
from markdown_it import MarkdownIt

from tests.support.guide_runner import Block, Reader, blocks, read_section

ROOT = Path(__file__).parents[2]
GREENHOUSE = ROOT / "docs/en/guides/greenhouse.yaml"
REST_API = ROOT / "tools/example_rest.yaml"
LAMP = Path(__file__).with_name("lamp.yaml")
SPRINKLER = Path(__file__).with_name("sprinkler.yaml")
COMMENT_STYLE = """
body { margin: 24px; font: 15px/1.6 sans-serif; color: #1f2328 }
details { margin-top: 12px }
code { padding: 2px 5px; border-radius: 5px; background: #eff1f3; font: 13px monospace }
"""

HUMIDITY = "Relative humidity in percent. `0` leaves it to chance."
WINDOWS = "The windows in the roof."
TRANSLATIONS = {HUMIDITY: "Відносна вологість у відсотках. `0` — без регулювання.", WINDOWS: "Вікна на стелі."}  # noqa: RUF001
CORRECTIONS = {WINDOWS: "Вікна в даху."}
LAMP_TRANSLATIONS = {
    "uk": {
        "A lamp lights a room.": "Лампа освітлює кімнату.",
        "The desired state of the lamp.": "Бажаний стан лампи.",
        "The power of the bulb.": "Потужність лампочки.",
        "The colors to cycle through.": "Кольори, що змінюються по колу.",
        "Light": "Світло",
    },
    "ko": {
        "A lamp lights a room.": "램프는 방을 밝힌다.",
        "The desired state of the lamp.": "램프의 의도한 상태이다.",
        "The power of the bulb.": "전구의 소비 전력이다.",
        "The colors to cycle through.": "차례로 순환할 색상이다.",
        "Light": "조명",
    },
}

COMMIT = """
export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_DATE=2026-01-01T00:00Z GIT_COMMITTER_DATE=2026-01-01T00:00Z
git init --quiet --initial-branch main
git add --all
git -c user.name=Apiglot -c user.email=apiglot@example.org commit --quiet --message Start
"""
"""The report shows the hash of this commit, so its date and author are fixed."""


def run_apiglot(folder: Path, *arguments: str) -> None:
    """Run a command in a folder, and stop with its output if it fails."""
    command = [sys.executable, "-m", "apiglot", *arguments]
    result = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)  # noqa: S603
    if result.returncode:
        sys.exit(f"apiglot {' '.join(arguments)} failed:\n{result.stdout}{result.stderr}")


def build_project(project: Path) -> Path:
    """Build a project, and return its site."""
    run_apiglot(project, "build")
    return project / "site"


def build_source(folder: Path, source: Path, *options: str) -> Path:
    """Build a CRD or an OpenAPI document without a project, and return its site."""
    folder.mkdir()
    run_apiglot(folder, "build", str(source), "--site", "site", *options)
    return folder / "site"


def copy_sample(project: Path) -> None:
    """Copy this repository's sample project."""
    for name in ("docs", "locales", "model", "templates"):
        shutil.copytree(ROOT / name, project / name)
    for name in ("apiglot.yml", "mkdocs.yml"):
        shutil.copy(ROOT / name, project)


def start_garden(project: Path) -> None:
    """Create the tutorial's project and its source, side by side in a new folder."""
    project.parent.mkdir()
    shutil.copy(GREENHOUSE, project.parent)
    run_apiglot(project.parent, "init", project.name, GREENHOUSE.name, "--locales", "en,uk,ko", "--title", "Garden API")


def translate_as_in_the_tutorial(project: Path) -> None:
    """Make the edits of PO files that the Ukrainian and the Korean tutorial show."""
    reader = Reader(project)
    for locale in ("uk", "ko"):
        for block in blocks("tutorial", locale):
            if block.title.endswith(".po"):
                reader.follow(block)


def translate(project: Path, translations: dict[str, str], locale: str = "uk") -> None:
    """Write translations, keyed by their English, into a project's catalogs."""
    catalogs = [polib.pofile(str(path)) for path in project.glob(f"locales/{locale}/LC_MESSAGES/*.po")]
    entries = {entry.msgid: entry for catalog in catalogs for entry in catalog}
    for english, translation in translations.items():
        if english not in entries:
            sys.exit(f"{project.name} no longer has the message {english!r}; update {Path(__file__).name}")
        entries[english].msgstr = translation
        entries[english].flags = []  # The title of a group starts as a fuzzy draft.
    for catalog in catalogs:
        catalog.save()


def write_lamp(project: Path) -> Block:
    """Create a translated project with the hand-written Lamp of the guide to the model, and return that file."""
    model = next(block for block in blocks("model") if block.title == "model/light/lamp-v1.yaml")
    run_apiglot(project.parent, "init", project.name, "--locales", "en,uk,ko", "--title", "Lamp API")
    Reader(project).follow(model)
    run_apiglot(project, "sync")
    for locale, translations in LAMP_TRANSLATIONS.items():
        translate(project, translations, locale)
    return model


def share_parameter(folder: Path) -> Path:
    """Follow the guide to shared parameters as far as the translation, and return the project."""
    steps = read_section("endpoints", "rest-apis")
    for anchor in ("parameters", "partials", "translate"):
        steps += read_section("parameters", anchor)
    reader = Reader(folder)
    for step in steps:
        reader.follow(step)
    return reader.folder


def write_page_diff(project: Path) -> Path:
    """Commit the tutorial's project, change a description and a translation, and return the folder of the report."""
    translate(project, TRANSLATIONS)
    Reader(project.parent).run(COMMIT)

    source = project.with_name(GREENHOUSE.name)
    source.write_text(source.read_text("utf-8").replace("leaves it to chance", "turns the humidifier off"), "utf-8")
    translate(project, CORRECTIONS)
    run_apiglot(project, "sync")

    report = project / "report"
    report.mkdir()
    run_apiglot(project, "diff", "main...", "--output", "html=report/index.html")
    return report


def write_comment(project: Path) -> Path:
    """Commit the tutorial's project, reword a translated description, and return a folder with the comment as HTML."""
    Reader(project.parent).run(COMMIT)
    source = project.with_name(GREENHOUSE.name)
    source.write_text(source.read_text("utf-8").replace(WINDOWS, WINDOWS.replace("roof", "walls")), "utf-8")
    run_apiglot(project, "sync")

    folder = project / "comment"
    folder.mkdir()
    run_apiglot(project, "diff", "main...", "--output", "markdown=comment/index.md")
    body = MarkdownIt().enable("table").render((folder / "index.md").read_text("utf-8"))
    head = f'<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><style>{COMMENT_STYLE}</style>'
    (folder / "index.html").write_text(head + body, "utf-8")
    return folder


def start_lamps(project: Path) -> None:
    """Create a project with the Lamp of the guide to badges."""
    run_apiglot(project.parent, "init", project.name, str(LAMP), "--locales", "en")


def correct_badges(project: Path) -> None:
    """Write the overlay that the guide to badges shows."""
    (overlay,) = (block for block in blocks("badges") if block.title.startswith("model/overlay/"))
    Reader(project).follow(overlay)
