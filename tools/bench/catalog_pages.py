# ruff: noqa: RUF001 - the guides are in Ukrainian too
"""The rows about guides that are translated in a PO file, compared with the same guides as translated files."""

from collections.abc import Iterator
from pathlib import Path

import polib
from apiglot.listing.translated_pages import compute_checksum, format_checksum_line

from tools.bench.project import BenchProject, Workspace
from tools.bench.report import Figure, compare

_GUIDES = 100
_SECTIONS = 8
_TEXTS = {
    "title": ("Guide {guide}", "Посібник {guide}"),
    "heading": ("Send the parcel {name}", "Надішліть посилку {name}"),
    "first": (
        ("The courier collects the parcel {name} on the next working day. Set `pickup` to choose another day, "
         "or read [the next guide](guide{following}.md)."),
        ("Курʼєр забирає посилку {name} наступного робочого дня. Задайте `pickup`, щоб вибрати інший день, "
         "або прочитайте [наступний посібник](guide{following}.md)."),
    ),
    "second": (
        "If the address of the order {name} is **not** valid, the server rejects the request and charges no fee.",
        "Якщо адреса замовлення {name} **не** є дійсною, сервер відхиляє запит і не стягує плати.",
    ),
    "item": ("Print the label {name}.", "Надрукуйте етикетку {name}."),
    "other_item": ("Attach it to the box {name}.", "Прикріпіть її до коробки {name}."),
    "note": ("The locker {number} keeps a parcel for a week.", "Поштомат {number} зберігає посилку протягом тижня."),
}  # fmt: skip
_LETTERS = str.maketrans("0123456789", "bdfgklmprt")
_SECTION = """
## {heading}{anchor}

{first}

```python
parcel = client.send(pickup="monday")
print(parcel.label)
```

{second}

- {item}
- {other_item}

> {note}
"""


def measure_catalog_pages(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a cold build, and `sync` and `check` after one paragraph changed."""
    projects = [workspace.new_project(workspace.apiglot) for _ in range(2)]
    for project, uses_catalog in zip(projects, (True, False), strict=True):
        create_translated_guides(project, uses_catalog=uses_catalog)

    times: dict[str, list[list[float]]] = {"build": [], "sync": [], "check": []}
    for number in range(rounds):
        for project in projects:
            project.remove_build()
        times["build"].append([project.run("build").cpu_seconds for project in projects])
        for project in projects:
            project.run("sync")
            project.run("check")  # Both now have their results in the cache.
            guide = project.root / f"docs/en/guides/guide{number}.md"
            guide.write_text(guide.read_text("utf-8").replace("for a week", "for a day", 1), "utf-8")
        for command in ("sync", "check"):
            times[command].append([project.run(command).cpu_seconds for project in projects])

    name = f"{_GUIDES} guides in a PO file relative to translated files"
    yield compare(f"{name}: sync after one paragraph changed", times["sync"], 2)
    yield compare(f"{name}: check after that", times["check"], 2)
    yield compare(f"{name}: cold build", times["build"], 1.3)


def create_translated_guides(project: BenchProject, *, uses_catalog: bool) -> None:
    """Create a project whose guides, of 49 blocks each, are all translated into Ukrainian."""
    project.run("init", ".", "--locales", "en,uk")
    translations: dict[str, str] = {}
    for guide in range(_GUIDES):
        english, ukrainian = _compose_guide(guide, translations)
        _write(project.root / f"docs/en/guides/guide{guide}.md", english)
        if not uses_catalog:
            checksum = format_checksum_line(compute_checksum(english.encode()))
            _write(project.root / f"docs/uk/guides/guide{guide}.md", f"---\n{checksum}\n---\n\n{ukrainian}")
    if uses_catalog:
        with (project.root / "apiglot.yml").open("a", encoding="utf-8") as settings:
            settings.write("translations:\n  pages: [guides/]\n")
        project.run("sync")
        catalog = polib.pofile(str(project.root / "locales/uk/LC_MESSAGES/own_pages.po"), wrapwidth=0)
        for entry in catalog:
            entry.msgstr = translations[entry.msgid]
        catalog.save()
    project.run("sync")
    project.run("build")  # The first build compiles the templates.


def _compose_guide(guide: int, translations: dict[str, str]) -> tuple[str, str]:
    """Return a guide in both languages, and add its texts to `translations`."""
    english_page, ukrainian_page = "", ""
    for section in range(_SECTIONS):
        number = guide * _SECTIONS + section
        # No text repeats, and one in six has a number, which costs more to check.
        name = str(number + 100).translate(_LETTERS).capitalize()
        values = {"guide": guide, "name": name, "number": number, "following": (guide + 1) % _GUIDES}
        english = {name: text.format(**values) for name, (text, _) in _TEXTS.items()}
        ukrainian = {name: text.format(**values) for name, (_, text) in _TEXTS.items()}
        translations.update(zip(english.values(), ukrainian.values(), strict=True))
        if section == 0:
            english_page, ukrainian_page = f"# {english['title']}\n", f"# {ukrainian['title']} {{#guide-{guide}}}\n"
        english_page += _SECTION.format(**english, anchor="")
        ukrainian_page += _SECTION.format(**ukrainian, anchor=f" {{#send-the-parcel-{name.lower()}}}")
    return english_page, ukrainian_page


def _write(path: Path, text: str) -> None:
    path.parent.mkdir(exist_ok=True)
    path.write_text(text, "utf-8")
