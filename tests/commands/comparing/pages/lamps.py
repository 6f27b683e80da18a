"""A translated project in git, and the edits that pull requests make to it."""

import json
import shutil
from pathlib import Path
from typing import Any

import polib
from apiglot import Project
from apiglot.bundled import bundled_path
from click.testing import Result

from tests.support.command_line import run_apiglot
from tests.support.git_commands import git

LAMP, OLD_LAMP, TIMER = (f"reference/lights/{name}.md" for name in ("lamp-v1", "lamp-v1beta1", "sunset-timer-v1"))
BRIGHTNESS = "The light output in percent."
OFFSET = "Minutes after sunset."
TRANSLATIONS = {
    "uk": {
        "A Lamp lights one room.": "Lamp освітлює одну кімнату.",
        BRIGHTNESS: "Яскравість світла у відсотках.",
        OFFSET: "Хвилини після заходу сонця.",
        "Skips verification.": "Пропускає перевірку.",
        "The fuel.": "Паливо.",
    },
    "ko": {
        "A Lamp lights one room.": "Lamp는 방 하나를 밝힌다.",
        BRIGHTNESS: "백분율로 나타낸 빛의 세기이다.",
        OFFSET: "일몰 후 경과한 시간(분)이다.",
    },
}


def run(project: Path, *words: object) -> Result:
    return run_apiglot("--project", project, *words, exit_code=None)


def create_repository(folder: Path, source: Path) -> Path:
    """Create a repository with the project in its folder `api`, and return the project."""
    project = folder / "api"
    run_apiglot("init", project, "--locales", "en,uk,ko")
    shutil.copy(source, project)
    write(project, "apiglot.yml", "title: Lights\nlocales: [en, uk, ko]\nsources: {lights: lights.yaml}\n")
    regenerate(project, is_imported=True)
    for locale, texts in TRANSLATIONS.items():
        for english, text in texts.items():
            translate(project, locale, english, text)
    regenerate(project)
    git(folder, "init", "-q", "-b", "main")
    commit(project)
    return project


def regenerate(project: Path, *, is_imported: bool = False) -> None:
    loaded = Project.load(project)
    if is_imported:
        loaded.import_sources()
    loaded.update_catalogs()
    loaded.generate()


def commit(project: Path) -> None:
    git(project, "add", "-A", ":/")
    git(project, "commit", "-q", "-m", "Change")


def write(project: Path, path: str, text: str) -> None:
    (project / path).parent.mkdir(parents=True, exist_ok=True)
    (project / path).write_text(text, encoding="utf-8")


def substitute(project: Path, path: str, old: str, new: str) -> None:
    text = (project / path).read_text(encoding="utf-8")
    assert old in text
    write(project, path, text.replace(old, new))


def configure(project: Path, settings: str) -> None:
    write(project, "apiglot.yml", f"{(project / 'apiglot.yml').read_text(encoding='utf-8')}{settings}\n")


def override(project: Path, template: str, old: str, new: str) -> None:
    """Copy a built-in template into the project, unless it is there, and edit it."""
    if not (project / "templates" / template).exists():
        write(project, f"templates/{template}", bundled_path("templates", template).read_text(encoding="utf-8"))
    substitute(project, f"templates/{template}", old, new)


def list_catalogs(project: Path, locale: str) -> list[polib.POFile]:
    files = sorted((project / "locales" / locale).rglob("*.po"))
    return [polib.pofile(str(file), wrapwidth=0) for file in files if file.stem != "archive"]


def translate(project: Path, locale: str, start: str, text: str, *, fuzzy: bool = False) -> None:
    """Set the translation of the first message that starts with the given English."""
    catalogs = list_catalogs(project, locale)
    catalog, entry = next((each, entry) for each in catalogs for entry in each if entry.msgid.startswith(start))
    entry.msgstr, entry.fuzzy = text, fuzzy
    catalog.save()


def write_catalog(file: Path, texts: dict[str, str]) -> None:
    entries = "".join(f'\nmsgid "{english}"\nmsgstr "{text}"\n' for english, text in texts.items())
    write(file.parent, file.name, f'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n{entries}')


def read_diff(project: Path, *sides: object) -> dict[str, Any]:
    """Return the page diff of the JSON report, by default between the last commit and the working tree."""
    result = run(project, "diff", *(sides or ["HEAD"]), "--format", "json", "--fail-on", "none")
    assert 0 == result.exit_code, result.stderr
    return json.loads(result.stdout)["page_diff"]


def list_pages(diff: dict[str, Any]) -> set[tuple[str, ...]]:
    return {(page["locale"], page["src_uri"], page["state"], *page["causes"]) for page in diff["pages"]}


def list_translations(diff: dict[str, Any]) -> set[tuple[str, str, str]]:
    return {(each["locale"], each["state"], each["english"]) for each in diff["translations"]}


def list_words(passage: dict[str, Any]) -> list[tuple[str, str]]:
    return [(word["state"], word["text"].strip()) for word in passage["words"] if word["state"]]
