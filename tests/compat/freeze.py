"""Freeze a project as a release writes it, with a record of that release's interface.

Usage: python -m tests.compat.freeze VERSION VENV CHECKOUT

VENV has the release installed, and CHECKOUT is its source tree. The result, releases/VERSION.zip, has `project`,
`templates`, `guides` and interface.json, and is never edited. Two releases have the version 0.1.0, so their names are
0.1.0-first and 0.1.0-second. The releases up to 0.25.0 have no tag; their commits are:

    0.1.0-first   0e8087c     0.3.0  1e8844d2     0.6.0  f880c3cf     0.9.0   15508087
    0.1.0-second  9a36c76     0.4.0  9e212059     0.7.0  dea6eb29     0.10.0  44317392
    0.2.0         4d2452df    0.5.0  ab4d462d     0.8.0  1769bcb4     0.11.0  69fa7dba
                                                                      0.12.0  1a83e550
                                                                      0.13.0  6c78c1a1
                                                                      0.14.0  8afc9c1b
                                                                      0.15.0  9d1796fd
                                                                      0.16.0  10e0da0f
                                                                      0.17.0  f93383a40
                                                                      0.18.0  a985e0137
                                                                      0.19.0  42153b975
                                                                      0.20.0  8c9d2c20b
                                                                      0.21.0  c784beaa1
                                                                      0.22.0  d368fe445
                                                                      0.23.0  0b9294953
                                                                      0.24.0  c79dfb2f9
                                                                      0.25.0  d5da96a7f

For 0.4.0 and 0.5.0, the archive also has a REST project in `rest`, one with waiting translations in `waiting`,
and a site that uses only the plugin in `plugin`. For 0.5.0, it has translated documents in `documents`, a Japanese
source in `japanese`, and acknowledged REST changes in `gate`. This script did not write `rest` in the archives of
0.2.0 and 0.3.0; see test_rest_model.py and test_rest_schemas.py.

From 0.6.0 on, the only project is the smallest one with each thing that is new in the release's formats.
From 0.7.0 on, a module such as project_0_7.py makes it.
"""

import json
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import lxml.html
import polib

from tests.compat.archives import ARCHIVES, pack
from tests.compat.editing import edit_entry, write
from tests.compat.project_0_7 import make_project_of_0_7
from tests.compat.project_0_8 import make_project_of_0_8
from tests.compat.project_0_9 import make_project_of_0_9
from tests.compat.project_0_10 import make_project_of_0_10
from tests.compat.project_0_11 import make_project_of_0_11
from tests.compat.project_0_12 import make_project_of_0_12
from tests.compat.project_0_13 import make_project_of_0_13
from tests.compat.project_0_14 import make_project_of_0_14
from tests.compat.project_0_15 import make_project_of_0_15
from tests.compat.project_0_16 import make_project_of_0_16
from tests.compat.project_0_17 import make_project_of_0_17
from tests.compat.project_0_18 import make_project_of_0_18
from tests.compat.project_0_19 import make_project_of_0_19
from tests.compat.project_0_20 import make_project_of_0_20
from tests.compat.project_0_21 import make_project_of_0_21
from tests.compat.project_0_22 import make_project_of_0_22
from tests.compat.project_0_23 import make_project_of_0_23
from tests.compat.project_0_24 import make_project_of_0_24
from tests.compat.project_0_25 import make_project_of_0_25

HERE = Path(__file__).parent
SETTINGS = """\
hide: ["*.spec.secret"]
groups: [{name: light.example.com, title: Light, order: 1}]
repo_url: https://example.com/r
split: [{path: com.example.light.v1.Lamp.spec/watts, context: lamp}]
"""
SETTINGS_0_2 = """\
examples: [lamp.yaml]
translations: {publish_drafts: true}
outputs:
- {format: markdown, folder: "exports/markdown/{locale}"}
- {format: hugo, folder: "exports/hugo/{locale}"}
"""
SETTINGS_WAITING = 'outputs: [{format: markdown, folder: "exports/{locale}"}]\n'
SETTINGS_DOCUMENTS = 'outputs: [{format: source, folder: "translated/{locale}"}]\n'
SETTINGS_JAPANESE = 'outputs: [{format: source, folder: "tea.{locale}.yaml"}]\n'
SETTINGS_0_6 = """\
outputs: [{format: source, folder: "translated/{locale}", locales: [uk]}]
hide: [POST /hives debug]
show_internal: false
download: true
sphinx: false
texts: {images: false}
diff: {deprecated: warning, unstable_tags: [secret-tag]}
"""
HIVE_TRANSLATIONS = {
    "Adds a hive to the *apiary*,<br>near the others.": "Додає вулик на *пасіку*, поруч з іншими.",
    "Lift the roof.": "Підніміть дах.",
    "hives": "вулики",
    "Hives": "Вулики",
    "A hidden switch.": "Прихований перемикач.",
    "The wall is thick.": "Стінка товста.",
    "The new hive.": "Новий вулик.",
    "The floor is flat.": "Дно пласке.",
    "The fan runs slowly.": "Вентилятор працює повільно.",
}
LABEL = "Respondoj"
OPTIONAL_TITLE = "Вік матки"
FRAMES = {"body": "Каркас.", "picture": "Рамка."}
"""The harvested translations of one text, by field."""
UNTRANSLATED = "Nobody has translated this."
FROM_JAPANESE = {
    "茶屋": "Teahouse",
    "お茶を注文できます。": "You can order tea.",
    "お茶の一覧を取得する": "List the teas",
    "在庫のあるお茶です。": "The teas in stock.",
    "店で売るお茶です。": "A tea that the shop sells.",
    "茶葉の産地です。": "Where the leaves grew.",
}
FIRST_TRANSLATIONS = {
    "A kiln fires pottery.": "Піч випалює кераміку.",
    "The settings of the kiln.": "Налаштування печі.",
    "The door stays open while the kiln cools.": "Дверцята лишаються відчиненими, поки піч холоне.",
    "The lid may be lifted during a firing.": "Кришку можна підіймати під час випалювання.",
    "The fan runs slowly.": "Вентилятор працює повільно.",
    "The name of the tray.": "Назва таці.",
    "The shelf holds the cups.": "Полиця тримає чашки.",
}
ALTERNATIVE = "Чашки стоять на полиці."
MACHINE_DRAFT = "Колір поливи."
NOT_STORED = shutil.ignore_patterns("site", ".apiglot", ".git*", ".pre-commit*")
"""Apiglot does not read the CI files of a project."""
SHARED = "shared/uk/LC_MESSAGES/light.po"
CORRECTED = "Виправлено. "
DRAFT = "A note for the courier."
TEMPLATE = "{% macro example(md, example) %}\n{{ md.heading(_('Our sample'), 2, example.anchor) }}\n\n{% endmacro %}\n"
PAGES = ("*/*-v?", "*/order*")
"""The pages of kinds, and those of the REST document."""


def list_json_keys(value, path=""):
    if isinstance(value, list):
        return {key for each in value for key in list_json_keys(each, path)}
    if isinstance(value, dict):
        return {
            key for name, each in value.items() for key in (f"{path}/{name}", *list_json_keys(each, f"{path}/{name}"))
        }
    return set()


def read_page(path):
    return lxml.html.fromstring(path.read_text(encoding="utf-8"))


def list_anchors(page):
    return sorted(each for each in page.xpath("//article//@id") if not each.startswith("_"))


def list_api_translations(site, project):
    """Return the translated descriptions that each German page shows."""
    catalogs = [path for path in project.glob("locales/de/*/*.po") if path.stem != "ui"]
    texts = sorted({entry.msgstr for path in catalogs for entry in polib.pofile(str(path)) if entry.msgstr})
    pages = {
        path.relative_to(site).as_posix(): read_page(path).text_content()
        for path in sorted(path for pattern in PAGES for path in site.glob(f"de/reference/{pattern}/index.html"))
    }
    return {url: [text for text in texts if text in content] for url, content in pages.items()}


def translate_everything(project):
    for path in project.glob("locales/de/*/*.po"):
        catalog = polib.pofile(str(path), wrapwidth=0)
        for entry in catalog:
            if entry.msgid_plural:
                entry.msgstr_plural = {0: f"Ü {entry.msgid}", 1: f"Ü {entry.msgid_plural}"}
            else:
                entry.msgstr = f"Ü {entry.msgid}"
            entry.fuzzy = entry.msgid == DRAFT
        catalog.save()


def make_project(project, run):
    run("init . --locales en,de --title Lamps")
    shutil.copytree(HERE / "inputs", project, dirs_exist_ok=True)
    # The compact layout leaves out the built-in texts that are reviewed later. The further projects keep it.
    settings = (project / "apiglot.yml").read_text().replace("layout: compact", "layout: full")
    write(project / "apiglot.yml", settings + SETTINGS)
    run("import crd.yaml api.json")
    shutil.copytree(project / "model", project.parent / "1.0")
    crd = (project / "crd.yaml").read_text()
    write(project / "before.yaml", crd)
    write(project / "crd.yaml", re.sub(r".* oil:.*\n", "", crd))
    run("import crd.yaml")
    run("diff ../1.0 --record 1.1 --fail-on none")
    fingerprints = sorted(set(re.findall(r'"fingerprint": *("\w+")', run(list_reports(project)[0]))))
    write(
        project / "ack.yml",
        "acknowledgements:\n" + "".join(f"- {{fingerprint: {each}, reason: Intended.}}\n" for each in fingerprints),
    )
    bulb = project / "model/stock/bulb-v1.yaml"
    write(bulb, bulb.read_text().replace("A bulb glows", "An edit of the model"))
    (meta,) = project.glob("model/definitions/*object-meta*")
    write(project / "model/overlay/definitions" / meta.name, "texts: {ObjectMeta.name: Our own words.}\n")
    write(project / "templates/parts/example.md.j2", TEMPLATE)
    run("update")
    translate_everything(project)
    run("update")
    run("build --strict")


def add_features_of_0_2(project, run):
    """Add a REST document, an example, a published draft and exports."""
    shutil.copytree(HERE / "inputs-0.2", project, dirs_exist_ok=True)
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text() + SETTINGS_0_2)
    run("import shop.yaml")
    run("update")
    translate_everything(project)
    run("update")
    run("generate")
    run("build --strict")


def share_catalog(project):
    """Move the Ukrainian of one catalog into a folder that `translations.shared` names."""
    catalog = polib.pofile(str(project / "locales/uk/LC_MESSAGES/light.po"), wrapwidth=0)
    for entry in catalog:
        if "built-in" not in entry.comment:
            entry.msgstr = f"Спільне: {entry.msgid}"
    write(project / SHARED, str(catalog))
    write(project / "shared/light.pot", (project / "locales/light.pot").read_text(encoding="utf-8"))
    settings = (project / "apiglot.yml").read_text()
    write(project / "apiglot.yml", settings.replace("publish_drafts: true", "publish_drafts: true, shared: [shared]"))


def review_built_in_copies(project):
    """Approve one copy of a built-in translation, correct and approve another, and leave the rest unedited."""
    catalog = polib.pofile(str(project / "locales/uk/LC_MESSAGES/common.po"), wrapwidth=0)
    approved, corrected, *_ = catalog.fuzzy_entries()
    corrected.msgstr = CORRECTED + corrected.msgstr
    approved.fuzzy = corrected.fuzzy = False
    catalog.save()


def add_features_of_0_3(project, run):
    """Add an adopted page, and a language with built-in and shared translations."""
    shutil.copytree(HERE / "inputs-0.3", project, dirs_exist_ok=True)
    run("adopt old-api.md --path api/spec.md")
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text().replace("[en, de]", "[en, de, uk]"))
    run("update")
    translate_everything(project)
    share_catalog(project)
    run("update --review locales/uk/LC_MESSAGES/common.po")
    review_built_in_copies(project)
    run("update")
    run("generate")
    run("build --strict")


class Translator(BaseHTTPRequestHandler):
    """A chat endpoint that knows two sentences."""

    def do_POST(self):
        prompt = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["messages"][-1]["content"]
        draft = "Вентилятор працює тихо." if "runs quietly" in prompt else MACHINE_DRAFT
        body = json.dumps({"choices": [{"message": {"content": draft}, "finish_reason": "stop"}]}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


def draft_by_machine(run, domain="pottery"):
    with HTTPServer(("127.0.0.1", 0), Translator) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        run(f"translate --locale uk --domain {domain} --model tiny --base-url http://127.0.0.1:{server.server_port}/v1")
        server.shutdown()


def make_waiting_project(project, run):
    """Leave a translation in each state that waits for a person, beside reviewed ones."""
    run("init . --locales en,uk --title Kilns --no-site")
    shutil.copytree(HERE / "inputs-0.4/waiting", project, dirs_exist_ok=True)
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text() + SETTINGS_WAITING)
    run("import kiln.yaml --update")
    for msgid, msgstr in FIRST_TRANSLATIONS.items():
        edit_entry(project, msgid, msgstr)
    run("harvest --locale uk pages/uk --source-pages pages/en")
    edit_entry(project, "The flue opens at dawn.", "Димохід відчиняється на світанку.", fuzzy=True)

    # A stale file with another translation becomes an alternative in a comment. Since 0.6.0, it needs a name that
    # Apiglot itself gives to a file.
    stale = polib.pofile(str(project / "locales/uk/LC_MESSAGES/pottery.po"), wrapwidth=0)
    stale[:] = [stale.find("The shelf holds the cups.")]
    stale[0].msgstr = ALTERNATIVE
    stale.save(str(project / "locales/uk/LC_MESSAGES/pottery.before-00000000.po"))

    crd = (project / "kiln.yaml").read_text().replace("runs slowly", "runs quietly")
    write(project / "kiln.yaml", crd)
    run("import --update")
    draft_by_machine(run)

    crd = crd.replace("stays open", "stays locked").replace("may be lifted", "must never be lifted")
    write(project / "kiln.yaml", re.sub(r".* tray:.*\n", "", crd))
    run("import --update")
    revision = "Дверцята лишаються замкненими, поки піч холоне."
    edit_entry(project, "The door stays locked while the kiln cools.", revision, fuzzy=True)
    run("import --update")
    run("check")


def make_rest_project(project, run):
    run("init . --locales en,de --title Parcels")
    shutil.copy(HERE / "inputs-0.4/parcels.yaml", project)
    run("import parcels.yaml --update")
    translate_everything(project)
    run("import --update")
    run("build --strict")
    run("check")


def make_plugin_site(site, venv):
    shutil.copytree(HERE / "inputs-0.4/plugin", site)
    for source in ("inputs/crd.yaml", "inputs-0.4/parcels.yaml"):
        shutil.copy(HERE / source, site)
    subprocess.run([venv / "bin/python", "-m", "mkdocs", "build", "--strict"], cwd=site, check=True)


def make_documents_project(project, run):
    """Translate a YAML document, a JSON document and a CRD into a folder per language."""
    shutil.copytree(HERE / "inputs-0.5/documents", project, dirs_exist_ok=True)
    run("init . api/mill.yaml api/bakery.json api/crds --locales en,de --title Bread")
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text() + SETTINGS_DOCUMENTS)
    run("import --update")
    translate_everything(project)
    edit_entry(project, UNTRANSLATED, "", locale="de")
    run("import --update")
    run("check")
    run("build --strict")


def make_japanese_project(project, run):
    """Translate a Japanese document into English, for a site and for a file beside the source."""
    shutil.copytree(HERE / "inputs-0.5/japanese", project, dirs_exist_ok=True)
    run("init . tea.yaml --locales ja,en --title Teas")
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text(encoding="utf-8") + SETTINGS_JAPANESE)
    run("import --update")
    for msgid, msgstr in FROM_JAPANESE.items():
        edit_entry(project, msgid, msgstr, locale="en")
    run("import --update")
    run("check")
    run("build --strict")


def acknowledge_shared_changes(folder, run):
    """Paste the entries that the report offers for changes that two operations share."""
    shutil.copytree(HERE / "inputs-0.5/gate", folder, dirs_exist_ok=True)
    report = json.loads(run("diff before.yaml after.yaml --api-only --fail-on none --format json"))
    entries = [
        f'  - fingerprint: "{change["fingerprint"]}"\n    reason: "Intended: {change["rule"]} {change["path"]}"\n'
        for change in report["changes"]
        if change["level"] == "error"
    ]
    write(folder / "ack.yml", "acknowledgements:\n" + "".join(entries))
    run("diff before.yaml after.yaml --api-only --ack ack.yml")


def make_project_of_0_6(project, run):
    """Store each key and each kind of entry that format 6 added, with checksums and harvested places."""
    shutil.copytree(HERE / "inputs-0.6", project, dirs_exist_ok=True)
    # Esperanto has no built-in labels, so the project gets a catalog of them.
    run("init . api.yaml mirror.yaml --locales en,uk,eo --title Hives")
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text() + SETTINGS_0_6)
    run("import --update")
    for msgid, msgstr in HIVE_TRANSLATIONS.items():
        edit_entry(project, msgid, msgstr)

    source = translated_source = (project / "api.yaml").read_text()
    for translation in FRAMES.values():
        translated_source = translated_source.replace("The frame.", translation, 1)
    write(project.parent / "uk.yaml", translated_source.replace("Queen Age", OPTIONAL_TITLE))
    run("harvest --locale uk ../uk.yaml --source-pages api.yaml --accept")

    write(project / "before.yaml", source)
    # A message that moves into the place of an untranslated one gets dots.
    wall = re.search(r".* wall:.*\n", source)[0]
    source = re.sub(r".* oil:.*\n", wall, source.replace(wall, "")).replace("      required: [oil]\n", "")
    write(project / "api.yaml", source.replace("runs slowly", "runs quietly"))
    run("import --update")
    draft_by_machine(run, "common")
    edit_entry(project, "The color of the glaze.", "")
    edit_entry(project, "Responses", LABEL, locale="eo")
    run("import --update")

    changes = json.loads(run(list_reports(project)[0]))["changes"]
    (fingerprint,) = [each["fingerprint"] for each in changes if each["level"] == "error"]
    write(project / "ack.yml", f'acknowledgements:\n- {{fingerprint: "{fingerprint}", reason: Intended.}}\n')
    run("check")
    run("build --strict")
    # Git ignores the generated pages of a project that was created with its sources.
    for folder in list(project.glob("docs/*/*/")):
        shutil.rmtree(folder)


def name_source(project):
    """Return the source of a frozen project whose earlier version is before.yaml."""
    return "crd.yaml" if (project / "crd.yaml").exists() else "api.yaml"


def list_reports(project):
    diff = f"diff before.yaml {name_source(project)} --fail-on none"
    return [f"{command} --format json" for command in (diff, "stats", "check")]


def list_urls(site):
    """Return the anchors of each file of a site."""
    return {
        path.relative_to(site).as_posix(): " ".join(list_anchors(read_page(path)))
        if path.suffix == ".html" and path.parent.name != "print"
        else ""
        for path in sorted(site.rglob("*"))
        if path.suffix in {".html", ".md", ".txt", ".xml"} and "assets" not in path.parts
    }


def start_project(project, venv):
    """Create a folder, and return a function that runs the release's commands in it."""

    def run(command):
        return subprocess.check_output([venv / "bin/apiglot", *shlex.split(command)], cwd=project, text=True)

    project.mkdir()
    return run


def freeze_projects_of_0_4(scratch, venv, target):
    """Store the further projects, and return the URLs of those that have a site."""
    make_rest_project(scratch / "rest", start_project(scratch / "rest", venv))
    make_waiting_project(scratch / "waiting", start_project(scratch / "waiting", venv))
    make_plugin_site(scratch / "plugin", venv)
    for name in ("rest", "waiting", "plugin"):
        shutil.copytree(scratch / name, target / name, ignore=NOT_STORED)
    return {name: list_urls(scratch / name / "site") for name in ("rest", "plugin")}


def freeze_projects_of_0_5(scratch, venv, target):
    """Store the further projects, and return the URLs of those that have a site."""
    makers = {
        "documents": make_documents_project,
        "japanese": make_japanese_project,
        "gate": acknowledge_shared_changes,
    }
    for name, make in makers.items():
        make(scratch / name, start_project(scratch / name, venv))
        # Git ignores the generated pages of a project that was created with its sources.
        for folder in list((scratch / name).glob("docs/*/*/")):
            shutil.rmtree(folder)
        shutil.copytree(scratch / name, target / name, ignore=NOT_STORED)
    return {name: list_urls(scratch / name / "site") for name in ("documents", "japanese")}


SMALL_PROJECTS = {
    (0, 6): make_project_of_0_6,
    (0, 7): make_project_of_0_7,
    (0, 8): make_project_of_0_8,
    (0, 9): make_project_of_0_9,
    (0, 10): make_project_of_0_10,
    (0, 11): make_project_of_0_11,
    (0, 12): make_project_of_0_12,
    (0, 13): make_project_of_0_13,
    (0, 14): make_project_of_0_14,
    (0, 15): make_project_of_0_15,
    (0, 16): make_project_of_0_16,
    (0, 17): make_project_of_0_17,
    (0, 18): make_project_of_0_18,
    (0, 19): make_project_of_0_19,
    (0, 20): make_project_of_0_20,
    (0, 21): make_project_of_0_21,
    (0, 22): make_project_of_0_22,
    (0, 23): make_project_of_0_23,
    (0, 24): make_project_of_0_24,
    (0, 25): make_project_of_0_25,
}


def freeze(name, venv, checkout, project):
    run = start_project(project, venv)
    version = tuple(map(int, run("--version").split()[-1].split(".")))
    if version >= (0, 6):
        SMALL_PROJECTS[version[:2]](project, run)
    else:
        make_project(project, run)
        if version >= (0, 2):
            add_features_of_0_2(project, run)
        if version >= (0, 3):
            add_features_of_0_3(project, run)
    package = "apiglot" if (checkout / "generator/apiglot").is_dir() else "generator"
    record = json.loads(subprocess.check_output([venv / "bin/python", HERE / "surface.py", package]))
    record["package"] = package
    record["reports"] = {command: sorted(list_json_keys(json.loads(run(command)))) for command in list_reports(project)}
    for subject in ("checks", "rules"):
        page = (checkout / f"docs/en/guides/{subject}.md").read_text()
        # Releases up to 0.5.0 list them in a table. Later ones have only the headings.
        listed = re.findall(r"^\| \[`([\w-]+)`\]", page, re.MULTILINE)
        record[subject] = listed or re.findall(r"^### ([\w-]+) ", page, re.MULTILINE)
    site = project / "site"
    record["translations"] = list_api_translations(site, project)
    record["urls"] = list_urls(site)
    target = project.parent / "archive"
    if (0, 4) <= version < (0, 6):
        record["other_urls"] = freeze_projects_of_0_4(project.parent, venv, target)
    if (0, 5) <= version < (0, 6):
        record["other_urls"] |= freeze_projects_of_0_5(project.parent, venv, target)
    shutil.copytree(project, target / "project", ignore=NOT_STORED)
    templates = checkout / "templates"
    shutil.copytree(templates, target / "templates")
    for guide in checkout.glob("docs/en/guides/*.md"):
        if guide.name in ("python-api.md", "templates.md"):
            write(target / "guides" / guide.name, guide.read_text(encoding="utf-8"))
    write(target / "interface.json", json.dumps(record, indent=1, ensure_ascii=False) + "\n")
    pack(target, ARCHIVES / f"{name}.zip")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        freeze(sys.argv[1], Path(sys.argv[2]).absolute(), Path(sys.argv[3]), Path(scratch) / "project")
