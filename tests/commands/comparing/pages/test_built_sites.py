"""Random edits change the text of exactly the pages that the diff reports, as two real builds show."""

import json
import os
import random
import shutil
from pathlib import Path

import lxml.html
import pytest
import yaml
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
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git
from tests.support.programs import run_program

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
    """Build the site, and return the text of each reference and home page without its field tree and its buttons."""
    Project.load(project).build()
    texts = {}
    for source in (*project.glob("docs/*/reference/**/*.md"), *project.glob("docs/*/index.md")):
        url = f"{source.relative_to(project / 'docs').with_suffix('').as_posix().removesuffix('/index')}/"
        texts[url] = read_text(project / "site" / url / "index.html")
    return texts


def read_text(file: Path) -> str:
    (article,) = lxml.html.fromstring(file.read_text(encoding="utf-8")).xpath("//article")
    for element in article.xpath(".//*[contains(@class, 'tree')] | .//script | .//template"):
        element.drop_tree()
    return " ".join(article.text_content().split())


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


HOST_CONFIG = """site_name: Host
theme: {name: material}
plugins:
  - i18n: {languages: [{locale: en, name: English, default: true}, {locale: uk, name: Ukrainian}]}
  - apiglot: {sources: [crds/], path: api}
"""
HOST_PAGES = {
    "index.md": "# Home\n\n::: apiglot Lamp.spec.tls\n",
    "timers.md": "# Timers\n\n::: apiglot SunsetTimer\n",
    "timers.uk.md": "# Таймери\n\n::: apiglot Lamp.spec\n    depth: 1\n",
    "syntax.md": "# Syntax\n\n```\n::: apiglot Lamp\n```\n",
}


def edit_crds(file: Path, rng: random.Random, number: int) -> None:
    """Reword, constrain or add a field, or add or remove a version."""
    crds = list(yaml.safe_load_all(file.read_text(encoding="utf-8")))
    versions = rng.choice(crds)["spec"]["versions"]
    schemas = [rng.choice(versions)["schema"]["openAPIV3Schema"]]
    for schema in schemas:
        schemas += schema.get("properties", {}).values()
    target = rng.choice(schemas)
    match number % 4:
        case 0:
            target["description"] = f"Text {rng.randrange(999)}. {target.get('description', '')}"
        case 1:
            rng.choice([each for each in schemas if "properties" in each])["properties"][f"f{number}"] = {
                "type": "string"
            }
        case 2:
            schemas[0]["description"] = f"Summary {rng.randrange(999)}."
            target["nullable"] = not target.get("nullable")
        case _:
            versions[1:] = [] if versions[1:] else [versions[0] | {"name": "v1alpha1", "storage": False}]
    file.write_text("---\n".join(json.dumps(crd) + "\n" for crd in crds), encoding="utf-8")


def build_without_project(top: Path, way: str) -> dict[str, str]:
    """Return the text of each page, without the redirects, print views and coverage pages."""
    site = top.parent / "site"
    if way == "plugin":
        run_program("mkdocs", "build", "-q", "-d", site, cwd=top)
    else:
        run_apiglot("build", "crds", "--site", site, cwd=top)
    files = {file.relative_to(site).as_posix().removesuffix("index.html"): file for file in site.rglob("index.html")}
    pages = {url: file for url, file in files.items() if b"<article" in file.read_bytes() and "print/" not in url}
    return {url: read_text(file) for url, file in pages.items()}


@pytest.mark.parametrize("way", ["plugin", "folder"])
def test_reported_pages_are_those_whose_text_differs_without_a_project(way, root, tmp_path, apiglot, monkeypatch):
    top = tmp_path / "top"
    (top / "crds").mkdir(parents=True)
    source = Path(shutil.copy(root / "tests/guest/lights.yaml", top / "crds"))
    if way == "plugin":
        write(top, "mkdocs.yml", HOST_CONFIG)
        for path, text in HOST_PAGES.items():
            write(top, f"docs/{path}", text)
    git(top, "init", "-q")
    monkeypatch.chdir(top)
    rng, before, seen = random.Random(SEED), build_without_project(top, way), set()
    for number in range(ROUNDS - 2):
        commit(top)
        edit_crds(source, rng, number)

        result = apiglot("diff", "HEAD", *(["crds"] if way == "folder" else []), "--format", "json")
        after = build_without_project(top, way)

        pages = json.loads(result.stdout)["page_diff"]["pages"]
        differing = {url for url in before.keys() | after.keys() if before.get(url) != after.get(url)}
        assert differing == {page["url"] for page in pages if page["state"] != "restyled"}, number
        seen |= differing
        before = after
    assert any("reference/" not in url and "api/" not in url for url in seen)


def test_inline_code_in_triple_backticks_hides_no_directive(root, tmp_path, apiglot, monkeypatch):
    source = (root / "tests/guest/lights.yaml").read_text(encoding="utf-8")
    write(tmp_path, "crds/lights.yaml", source)
    write(tmp_path, "mkdocs.yml", "site_name: Host\nplugins:\n  - apiglot: {sources: [crds/]}\n")
    write(tmp_path, "docs/lamps.md", "# Lamps\n\n```get lamps``` lists them.\n\n::: apiglot Lamp\n\n```sh\nls\n```\n")
    write(tmp_path, "docs/syntax.md", HOST_PAGES["syntax.md"])
    git(tmp_path, "init", "-q")
    commit(tmp_path)
    crds = list(yaml.safe_load_all(source))
    for version in (version for crd in crds for version in crd["spec"]["versions"]):
        version["schema"]["openAPIV3Schema"]["properties"]["colour"] = {"type": "string"}
    write(tmp_path, "crds/lights.yaml", yaml.safe_dump_all(crds))
    monkeypatch.chdir(tmp_path)

    pages = json.loads(apiglot("diff", "HEAD", "--format", "json").stdout)["page_diff"]["pages"]

    assert {page["url"] for page in pages} & {"lamps/", "syntax/"} == {"lamps/"}
