"""A project in which every way in holds payloads: documents, catalogs, glossary, overlay, settings."""

import json
from pathlib import Path

import polib
import yaml
from apiglot.bundled import bundled_path

from tests.i18n.projects import LOWERED_CHECKS
from tests.security.documents import GROUP, crd, openapi
from tests.security.payloads import TEXTS
from tests.support.command_line import run_apiglot
from tests.support.shared_folders import Once
from tests.support.small_sources import use_full_layout

LOCALE = "uk"
WORD = "слово <script>pwned(100)</script> | [x](javascript:pwned(101)) {{{{ 7*191 }}}} {{onclick=pwned(102) .pwned}}"
COMMENT = "TRANSLATORS <script>pwned(110)</script>"


def diff_in_formats(folder: Path, printed: str, written: tuple[str, ...], *words: object) -> dict[str, str]:
    """Return the reports of one `diff` by format: the printed one, and those that it wrote into a folder."""
    outputs = [f"--output={form}={folder / form}" for form in written]
    reports = {printed: run_apiglot("diff", *words, "--format", printed, *outputs).stdout}
    return reports | {form: (folder / form).read_bytes().decode() for form in written}


def hostile_project(folder: Path) -> Path:
    """A generated project in English and Ukrainian; every translation is a payload."""
    run_apiglot("init", folder, "--locales", f"en,{LOCALE}", "--title", 'T </title><script>pwned(120)</script> "\\')
    use_full_layout(folder)
    (folder / "api.json").write_text(json.dumps(openapi()), encoding="utf-8")
    (folder / "crd.json").write_text(json.dumps(crd()), encoding="utf-8")
    _settings(folder)
    run_apiglot("--project", folder, "import", folder / "api.json", folder / "crd.json")
    _overlay(folder)
    run_apiglot("--project", folder, "update")
    _translate(folder)
    run_apiglot("--project", folder, "update")
    _words(folder)
    run_apiglot("--project", folder, "generate")
    return folder


def built_hostile_project(once: Once) -> Path:
    """The same with its site, the one of this run of the tests."""

    def build(folder: Path) -> None:
        run_apiglot("--project", hostile_project(folder / "project"), "build")

    return once("hostile", build)[0] / "project"


def _settings(folder: Path) -> None:
    path = folder / "apiglot.yml"
    settings = {
        "groups": [{"name": GROUP, "title": '</style><script>pwned(121)</script> "\\ [x](javascript:pwned(122))'}],
        "links": {
            "https://example.org/a_(b)": 'https://example.org/"onclick="pwned(123)',
            "io.missing.<b>.Type": "https://example.org/)](javascript:pwned(124))",
        },
        "checks": LOWERED_CHECKS,
        "repo_url": 'https://github.com/o/r"onclick="pwned(125)',
    }
    path.write_text(path.read_text(encoding="utf-8") + yaml.safe_dump(settings), encoding="utf-8")


def _overlay(folder: Path) -> None:
    texts = {f"Texts.text{number:02}": payload.text for number, payload in enumerate(TEXTS[:8])}
    overlay = {
        "texts": texts,
        "examples": {"Texts.text20": "</code><script>pwned(130)</script>", "Texts.text21": {"<b>": ["`", "|"]}},
        # Only a valid manifest reaches the page.
        "example": f'apiVersion: {GROUP}/v1\nkind: Hostile\nspec: {{}}\nmetadata:\n annotations:\n  x: |\n   ```\n   <script>pwned(131)</script>\n   --8<-- "/etc/passwd"\n',
        "links": [{"text": payload.text, "url": 'https://example.org/?"onclick="pwned(132)'} for payload in TEXTS],
    }
    path = folder / "model" / "overlay" / "hostile" / "hostile-v1.yaml"
    path.parent.mkdir(parents=True)
    path.write_text(yaml.safe_dump(overlay, allow_unicode=True, width=10_000), encoding="utf-8")


def _translate(folder: Path) -> None:
    """Gives each message a payload: the texts of the API, and the words of the pages."""
    messages = folder / "locales" / LOCALE / "LC_MESSAGES"
    # The English decides how a translation is read, so a new message must not shift these pairs.
    next_payloads = {payload.text: number + 1 for number, payload in enumerate(TEXTS)}
    for path in sorted(messages.glob("*.po")):
        catalog = polib.pofile(str(path), wrapwidth=0)
        for number, entry in enumerate(catalog):
            payload = TEXTS[next_payloads.get(entry.msgid, number) % len(TEXTS)]
            entry.msgstr = f"переклад {number} {payload.text}"
            entry.tcomment = COMMENT
        catalog.save()


def _words(folder: Path) -> None:
    """Gives the words of the pages, which ship translated, payloads instead; a glossary too."""
    messages = folder / "locales" / LOCALE / "LC_MESSAGES"
    shipped = polib.pofile(str(bundled_path() / "locales" / LOCALE / "LC_MESSAGES" / "ui.po"), wrapwidth=0)
    for entry in shipped:
        entry.msgstr = WORD.format()
        entry.flags = []
    shipped.save(str(messages / "ui.po"))
    glossary = (
        "en,pos,term,stems,forbidden,unless,forms,note\n"
        "<script>pwned(140)</script>,noun,=cmd|calc <img src=x onerror=pwned(141)>,,,,,<b>\n"
    )
    (folder / "locales" / LOCALE / "glossary.csv").write_text(glossary, encoding="utf-8")
