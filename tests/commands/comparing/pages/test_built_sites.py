"""Random edits change the text of exactly the pages that the diff reports, as two real builds show."""

from __future__ import annotations

import os
import random
from pathlib import Path

import lxml.html
import pytest
from apiglot import Project

from tests.commands.comparing.pages.lamps import (
    commit,
    configure,
    list_catalogs,
    override,
    read_diff,
    substitute,
    write,
    write_catalog,
)

pytestmark = [pytest.mark.slow, pytest.mark.fuzz]
ROUNDS = int(os.environ.get("APIGLOT_PAGE_DIFF_ROUNDS", "7"))
SEED = int(os.environ.get("APIGLOT_DIFF_SEED", "1"))


def edit_description(project: Path, rng: random.Random) -> None:
    file = rng.choice([*sorted((project / "model/lights").glob("*.yaml")), project / "model/parameters.yaml"])
    lines = file.read_text(encoding="utf-8").split("\n")
    plain = [index for index, line in enumerate(lines) if line.partition("description: ")[2][:1].isalpha()]
    index = rng.choice(plain)
    lines[index] = lines[index].replace("description: ", f"description: Note {rng.randrange(99)} says. ", 1)
    file.write_text("\n".join(lines), encoding="utf-8")


def edit_schema(project: Path, rng: random.Random) -> None:
    number = rng.randrange(1, 99)
    file, old, new = rng.choice(
        [
            ("lamp-v1", "maximum: 1", f"maximum: 1{number}"),
            ("lamp-v1beta1", "name: oil", f"name: oil{number}"),
            ("sunset-timer-v1", "name: offset", f"name: offset{number}"),
        ]
    )
    substitute(project, f"model/lights/{file}.yaml", old, new)


def toggle_page(project: Path, rng: random.Random) -> None:
    file = project / "model/lights" / rng.choice(["lamp-v1beta1.yaml", "sunset-timer-v1.yaml"])
    settings = (project / "apiglot.yml").read_text(encoding="utf-8").partition("hide:")[0]
    write(project, "apiglot.yml", settings)
    if rng.random() < 0.6:
        configure(project, "hide: ['*.v1beta1.Lamp']" if "beta" in file.name else "hide: ['*.SunsetTimer']")


def edit_catalog(project: Path, rng: random.Random) -> None:
    catalog = rng.choice([each for each in list_catalogs(project, rng.choice(["uk", "ko"])) if len(each) > 1])
    translated = [entry for entry in catalog if entry.msgstr]
    entry = rng.choice(translated if translated and rng.random() < 0.5 else catalog)
    entry.msgstr = rng.choice(["", entry.msgid, f"Текст {rng.randrange(99)}.", f"{entry.msgstr} 끝."]).strip()
    entry.fuzzy = rng.random() < 0.2
    catalog.save()


def edit_ui_string(project: Path, rng: random.Random) -> None:
    english = rng.choice(["Fields", "All fields, two levels deep", "Type:", "Search"])
    write_catalog(project / f"locales/{rng.choice(['uk', 'ko'])}/LC_MESSAGES/ui.po", {english: f"Напис {rng.random()}"})


def edit_overlay(project: Path, rng: random.Random) -> None:
    field = rng.choice(["brightness", "label", "timer"])
    content = rng.choice(
        [
            f"texts: {{Lamp.spec.{field}: Corrected {rng.randrange(99)}.}}",
            "texts: {Lamp: A Lamp lights a hall.}",
            f"badges: {{Lamp.spec.{field}: {{immutable: true}}}}",
            f"examples: {{Lamp.spec.brightness: {rng.randrange(99)}}}",
            "patch: {short_names: [lp]}",
            "{}",
        ]
    )
    write(project, "model/overlay/lights/lamp-v1.yaml", content)


def edit_template(project: Path, rng: random.Random) -> None:
    template, old = rng.choice(
        [
            ("resource.md.j2", "{% if page.example %}"),
            ("parts/entry.md.j2", "{% if entry.details.has_more %}"),
            ("parts/example.md.j2", "{% if example.skeleton %}"),
        ]
    )
    condition = rng.choice(["true", "'beta' not in md.src_uri", "'timer' not in md.src_uri"])
    override(project, template, old, f"{{% if {condition} %}}\n\nRemark {rng.randrange(99)}.\n\n{{% endif %}}\n{old}")


EDITS = (edit_description, edit_schema, toggle_page, edit_catalog, edit_ui_string, edit_overlay, edit_template)


def read_site(project: Path) -> dict[str, str]:
    """Build the site, and return the text of each reference page without its field tree and its buttons."""
    Project.load(project).build()
    texts = {}
    for source in (project / "docs").glob("*/reference/**/*.md"):
        url = f"{source.relative_to(project / 'docs').with_suffix('').as_posix().removesuffix('/index')}/"
        page = lxml.html.fromstring((project / "site" / url / "index.html").read_text(encoding="utf-8"))
        (article,) = page.xpath("//article")
        for element in article.xpath(".//*[contains(@class, 'tree')] | .//script | .//template"):
            element.drop_tree()
        texts[url] = " ".join(article.text_content().split())
    return texts


def test_reported_pages_are_those_whose_text_differs(lamps):
    rng = random.Random(SEED)
    before, causes = read_site(lamps), set()
    for number in range(ROUNDS):
        edits = [EDITS[number % len(EDITS)], *rng.choices((*EDITS, *[edit_catalog] * 5), k=rng.randrange(3))]
        for edit in edits:
            edit(lamps, rng)

        diff = read_diff(lamps)
        after = read_site(lamps)

        differing = {url for url in before.keys() | after.keys() if before.get(url) != after.get(url)}
        reported = {page["url"] for page in diff["pages"] if page["state"] != "restyled"}
        assert differing == reported, (number, [edit.__name__ for edit in edits])
        causes.update(cause for page in diff["pages"] for cause in page["causes"])
        write(lamps, "round.txt", str(number))
        commit(lamps)
        before = after
    assert {"api", "translation", "overlay", "template"} <= causes
