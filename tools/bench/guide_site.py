# ruff: noqa: RUF001 - the guides are in Ukrainian and Korean too
"""The row about a Material site of guides, compared with mkdocs-static-i18n on the same texts as translated files."""

from collections import defaultdict
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import polib

from tools.bench.measure import BenchError
from tools.bench.previews import HOST, run_preview
from tools.bench.project import LOCALES, BenchProject, Workspace
from tools.bench.report import Figure, compare

_GUIDES = 60
_TRANSLATED_GUIDES = 30
_SECTIONS = 6
_FOLDERS = 6
_TEXTS = {
    "title": ("Guide {guide}", "Посібник {guide}", "가이드 {guide}"),
    "heading": ("Send the parcel {name}", "Надішліть посилку {name}", "소포 {name} 보내기"),
    "first": (
        ("The courier collects the parcel {name} on the next working day, and takes it to the nearest depot. "
         "Set `pickup` to choose another day, or read [the next guide]({following})."),
        ("Курʼєр забирає посилку {name} наступного робочого дня і везе її до найближчого депо. "
         "Задайте `pickup`, щоб вибрати інший день, або прочитайте [наступний посібник]({following})."),
        ("배달원은 다음 영업일에 소포 {name}을 수거하여 가장 가까운 물류 센터로 가져간다. "
         "다른 날을 선택하려면 `pickup`을 설정하거나 [다음 가이드]({following})를 읽는다."),
    ),
    "second": (
        "The server checks the **address** of the order {name} before it prints a label, and charges the fee later.",
        "Сервер перевіряє **адресу** замовлення {name}, перш ніж надрукувати етикетку, а плату стягує пізніше.",
        "서버는 라벨을 인쇄하기 전에 주문 {name}의 **주소**를 확인하고, 요금은 나중에 청구한다.",
    ),
    "item": ("Print the label {name}.", "Надрукуйте етикетку {name}.", "라벨 {name}을 인쇄한다."),
    "other_item": ("Attach it to the box {name}.", "Прикріпіть її до коробки {name}.", "상자 {name}에 붙인다."),
    "column": ("Setting", "Параметр", "설정"),
    "other_column": ("Meaning", "Значення", "의미"),
    "cell": ("The weight of the parcel {name}.", "Вага посилки {name}.", "소포 {name}의 무게."),
    "note_title": ("Storage", "Зберігання", "보관"),
    "note": (
        "The locker {number} keeps a parcel for a week.",
        "Поштомат {number} зберігає посилку протягом тижня.",
        "보관함 {number}은 소포를 일주일 동안 보관한다.",
    ),
}  # fmt: skip
"""In the order of `LOCALES`."""
_LETTERS = str.maketrans("0123456789", "bdfgklmprt")
_SECTION = """
## {heading}{anchor}

{first}

```yaml
apiVersion: post.example.org/v1
kind: Parcel
metadata:
  name: {name}
spec:
  pickup: monday
  weight: 2kg
```

{second}

- {item}
- {other_item}

| {column} | {other_column} |
|---|---|
| `weight` | {cell} |

!!! note "{note_title}"
    {note}
"""
_SETTINGS = """site_name: Parcels
theme:
  name: material
  custom_dir: overrides
  font: false
  features: [content.code.copy, navigation.footer, navigation.top]
markdown_extensions:
  - admonition
  - attr_list
  - codehilite
  - def_list
  - footnotes
  - pymdownx.details
  - pymdownx.highlight
  - pymdownx.inlinehilite
  - pymdownx.snippets
  - pymdownx.tabbed: {alternate_style: true}
  - pymdownx.superfences:
      custom_fences: [{name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format ""}]
  - pymdownx.emoji:
      emoji_index: !!python/name:material.extensions.emoji.twemoji
      emoji_generator: !!python/name:material.extensions.emoji.to_svg
  - toc: {permalink: true}
"""
_OWN_PLUGINS = "plugins: [search, apiglot]\n"
_PEER_PLUGINS = """plugins:
  - search
  - i18n:
      docs_structure: folder
      languages: [{locale: en, name: English, default: true}, {locale: uk, name: Ukrainian}, {locale: ko, name: Korean}]
"""
_OVERRIDE = '{% extends "base.html" %}{% block announce %}{{ config.site_name }} has a new release.{% endblock %}\n'
_TARGETS = {
    "nothing changed": 0.2,
    "one corrected translation": 0.4,
    "one reworded English paragraph": 0.5,
    "cold": 1.3,
    "preview of a saved translation": 0.05,
}


def measure_guide_site(workspace: Workspace, rounds: int) -> Iterator[Figure]:
    """Compare a cold build, three everyday builds and the preview. Both sides get each edit."""
    ours = workspace.new_project(workspace.apiglot)
    peer = workspace.new_project((str(workspace.user_install / "mkdocs"),))
    create_guide_sites(ours, peer)
    ours.run("build")  # The first build compiles the templates.

    pairs: defaultdict[str, list[list[float]]] = defaultdict(list)

    def time_builds(case: str) -> None:
        pairs[case].append([project.run("build", "--strict").cpu_seconds for project in (ours, peer)])

    # Each round edits another guide, in which the sentence about the first locker has this number.
    for guide in range(rounds):
        number = guide * _SECTIONS
        ours.remove_build()
        peer.remove_build()
        time_builds("cold")
        time_builds("nothing changed")
        for path in _locate_translations(ours, peer, guide):
            _replace(path, f"Поштомат {number} зберігає", f"Поштомат {number} тримає")
        time_builds("one corrected translation")
        for project in (ours, peer):
            _replace(project.root / "docs/en" / _name_guide(guide), "and charges the fee", "and takes the fee")
        time_builds("one reworded English paragraph")
    pairs["preview of a saved translation"] = _time_previews(ours, peer, rounds)

    for case, target in _TARGETS.items():
        yield compare(
            f"{_GUIDES} guides in three languages relative to mkdocs-static-i18n: {case}", pairs[case], target
        )


def _time_previews(ours: BenchProject, peer: BenchProject, rounds: int) -> list[list[float]]:
    pairs = []
    with (
        run_preview(ours, "--host", HOST, "--port", "{port}") as our_preview,
        run_preview(peer, "--livereload", "--dev-addr", f"{HOST}:{{port}}") as peer_preview,
    ):
        for guide in range(rounds):
            url = f"/uk/{_name_guide(guide).removesuffix('.md')}/"
            old, new = (f"Поштомат {guide * _SECTIONS} {verb}" for verb in ("тримає", "береже"))
            sides = zip((our_preview, peer_preview), _locate_translations(ours, peer, guide), strict=True)
            pairs.append([side.time_edit(partial(_replace, path, old, new), url, old, new) for side, path in sides])
    return pairs


def create_guide_sites(ours: BenchProject, peer: BenchProject) -> None:
    """Create one site twice: with its translations in PO files, and in the folders of mkdocs-static-i18n."""
    ours.run("init", ".", "--locales", ",".join(LOCALES))
    with (ours.root / "apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("translations:\n  pages: [guides/]\n")
    for project, plugins in ((ours, _OWN_PLUGINS), (peer, _PEER_PLUGINS)):
        _write(project.root / "mkdocs.yml", _SETTINGS + plugins)
        _write(project.root / "overrides/main.html", _OVERRIDE)
        _write(project.root / "docs/en/index.md", "# Parcels\n")
        for guide in range(_GUIDES):
            _write(project.root / "docs/en" / _name_guide(guide), _compose_guide(guide, "en"))
    ours.run("sync")

    for locale in LOCALES[1:]:
        translations: dict[str, str] = {}
        for guide in range(_TRANSLATED_GUIDES):
            _write(peer.root / "docs" / locale / _name_guide(guide), _compose_guide(guide, locale))
            for section in range(_SECTIONS):
                english, translated = _fill_texts(guide, section, "en"), _fill_texts(guide, section, locale)
                translations.update(zip(english.values(), translated.values(), strict=True))
        _translate_catalog(ours.root / f"locales/{locale}/LC_MESSAGES/own_pages.po", translations)
    ours.run("sync")


def _translate_catalog(path: Path, translations: dict[str, str]) -> None:
    """Translate the entries of the translated guides. The other guides share some texts, such as `Setting`."""
    contexts = tuple(f"page: {_name_guide(guide)}" for guide in range(_TRANSLATED_GUIDES))
    catalog = polib.pofile(str(path), wrapwidth=0)
    for entry in catalog:
        if (entry.msgctxt or "").startswith(contexts):
            entry.msgstr = translations[entry.msgid]
    catalog.save()


def _name_guide(guide: int) -> str:
    return f"guides/topic{guide % _FOLDERS}/guide{guide}.md"


def _name_parcel(guide: int, section: int) -> str:
    """Return a word that no other section has, so that no sentence repeats."""
    return str(guide * _SECTIONS + section + 100).translate(_LETTERS)


def _fill_texts(guide: int, section: int, locale: str) -> dict[str, str]:
    values = {
        "guide": guide,
        "name": _name_parcel(guide, section).capitalize(),
        "number": guide * _SECTIONS + section,
        "following": f"../../{_name_guide((guide + 1) % _GUIDES)}",
    }
    return {key: texts[LOCALES.index(locale)].format(**values) for key, texts in _TEXTS.items()}


def _compose_guide(guide: int, locale: str) -> str:
    """A translated heading keeps its English anchor, as it does in a PO file."""
    is_translated = locale != "en"
    page = f"# {_fill_texts(guide, 0, locale)['title']}"
    page += f" {{#guide-{guide}}}\n" if is_translated else "\n"
    for section in range(_SECTIONS):
        name = _name_parcel(guide, section)
        anchor = f" {{#send-the-parcel-{name}}}" if is_translated else ""
        page += _SECTION.format(**_fill_texts(guide, section, locale), anchor=anchor, name=name)
    return page


def _locate_translations(ours: BenchProject, peer: BenchProject, guide: int) -> tuple[Path, Path]:
    """Return each side's file with the Ukrainian text of a guide."""
    return ours.root / "locales/uk/LC_MESSAGES/own_pages.po", peer.root / "docs/uk" / _name_guide(guide)


def _replace(path: Path, old: str, new: str) -> None:
    text = path.read_text("utf-8")
    if old not in text:
        raise BenchError(f"{path.name} lacks {old!r}; use at most {_TRANSLATED_GUIDES} rounds")
    path.write_text(text.replace(old, new, 1), "utf-8")


def _write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, "utf-8")
