"""Small host sites, built by the real site generators."""

import json
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import unquote, urlsplit

import lxml.html
import polib
import pytest
import yaml
from apiglot import Project

from tests.support.command_line import run_apiglot
from tests.support.programs import run_program
from tests.support.warm import INSTALLED, find_warm_programs

ROOT = Path(__file__).parents[2]
CRDS = Path(__file__).with_name("lights.yaml")
OLD_PAGE, OLD_ANCHOR = CRDS.parents[1] / "harvest/lamps/gen-crd.md", "lights.example.org/v1.TLSConfig"
ENGLISH, UKRAINIAN = "The digest of the certificate.", "Відбиток сертифіката."
GUIDE = """# Securing a lamp

Pin the [issuer](#Lamp.spec.tls.issuers-fingerprint) of each [lamp](../reference/lights/lamp-v1.md#Lamp-spec).

::: apiglot Lamp.spec.tls

Then add a timer.

::: apiglot SunsetTimer

## Troubleshooting

Restart the bridge.
"""
HOME = "# Lights\n\nThe *lights* operator.\n\n## Install\n\nTerm\n:   Not a definition list\n"
MATERIAL = {"name": "material", "font": False}
I18N = {"languages": [{"locale": "en", "name": "English", "default": True}, {"locale": "uk", "name": "Українська"}]}
REDIRECTS = {"redirects": {"redirect_maps": {"old/lamp.md": "reference/lights/lamp-v1.md"}}}


@dataclass(frozen=True)
class Host:
    program: str = "mkdocs"
    config: dict = field(default_factory=dict)
    files: dict = field(default_factory=dict)
    translated: bool = False
    docs: str = "docs"
    is_lowest: bool = False
    """Whether it has the lowest allowed dependencies, with Material 9.5 and without the CEL library."""


HOSTS = {
    "bare": Host(config={"theme": {"name": "mkdocs", "highlightjs": False}}),
    "readthedocs": Host(
        config={
            "theme": {"name": "readthedocs", "highlightjs": False},
            "nav": ["index.md", {"Guides": ["guides/tls.md"]}],
        }
    ),
    "material": Host(
        config={
            "theme": MATERIAL | {"favicon": "icon.svg", "features": ["navigation.indexes", "navigation.instant"]},
            "plugins": [
                "search",
                "macros",
                "awesome-nav",
                {"mkdocstrings": {"handlers": {"python": {"paths": ["."]}}}},
            ],
            "markdown_extensions": ["attr_list", "smarty", "pymdownx.emoji", {"toc": {"permalink": True}}],
        },
        files={
            "docs/.nav.yml": "nav: [index.md, Resources: reference, guides, client.md]",
            "docs/client.md": "# Client {{ 1 + 1 }}\n\n::: client.connect\n",
            "docs/icon.svg": '<svg xmlns="http://www.w3.org/2000/svg"/>',
            "client.py": 'def connect():\n    """Open a connection."""\n',
        },
    ),
    "i18n": Host(config={"plugins": ["search", {"i18n": I18N}]}, translated=True),
    "i18n-folders": Host(
        config={"plugins": ["search", {"i18n": I18N | {"docs_structure": "folder"}}]}, translated=True, docs="docs/en"
    ),
    "redirects": Host(config={"plugins": ["search", REDIRECTS]}),
    "redirects-i18n": Host(config={"plugins": ["search", {"i18n": I18N}, REDIRECTS]}, translated=True),
    "material-9.5": Host(is_lowest=True),
    "flat": Host(config={"use_directory_urls": False}),
    "mike": Host(program="mike", config={"strict": True}),
    "properdocs": Host(program="properdocs"),
    "zensical": Host(program="zensical", config={"theme": {"font": False}, "markdown_extensions": ["admonition"]}),
}


def write_files(root, files):
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text, encoding="utf-8")


def run(root, *command, check=True):
    """Run a program with a git identity and a fixed build date."""
    identity = {f"GIT_{role}_{part}": "test" for role in ("AUTHOR", "COMMITTER") for part in ("NAME", "EMAIL")}
    return run_program(*command, cwd=root, exit_code=0 if check else None, SOURCE_DATE_EPOCH="1700000000", **identity)


def find_lowest(environment, program):
    """Return a program of an environment that `make lowest` installed, or skip the test."""
    return _find_installed(ROOT / "build/lowest" / environment / "bin" / program, "lowest")


def find_with_materialx(program):
    """Return a program of the environment that `make materialx` installed, or skip the test."""
    return _find_installed(ROOT / "build/materialx/bin" / program, "materialx")


def find_with_plugins(program, *, is_warm=True):
    """Return a program of the environment that `make plugins` installed, or skip the test."""
    installed = _find_installed(ROOT / "build/plugins/bin" / program, "plugins")
    # The plugins are not preloaded, so each run imports those that its site lists.
    return find_warm_programs(installed.parent) / program if is_warm else installed


def _find_installed(program, target):
    if not program.is_file():
        pytest.skip(f"the environment is missing; run `make {target}`")
    return program


def create_project(root):
    """Create a project with one Ukrainian translation."""
    write_files(root, {"apiglot.yml": "locales: [en, uk]\n"})
    project = Project.load(root)
    project.import_sources(CRDS)
    project.update_catalogs()
    translate(root, UKRAINIAN)


def translate(root, text):
    catalog = polib.pofile(str(root / "locales/uk/LC_MESSAGES/lights.po"))
    catalog.find(ENGLISH).msgstr = text
    catalog.save()


def write_host(host, root, *, guest=True):
    config = {"site_name": "Lights", "site_url": "https://example.org/docs/api/", "theme": MATERIAL}
    config |= {"plugins": ["search"], "validation": {"anchors": "warn", "omitted_files": "warn"}} | host.config
    pages = {f"{host.docs}/index.md": HOME, f"{host.docs}/guides/tls.md": GUIDE if guest else "# Securing a lamp\n"}
    files = pages | host.files | {"crds/lights.yaml": CRDS.read_text(encoding="utf-8")}
    options = {"project": "api"} if host.translated else {"sources": ["crds/"]}
    if not guest:
        files = {name: text.replace("Resources: reference, ", "") for name, text in files.items()}
        config["plugins"] = [each for each in config["plugins"] if each is not REDIRECTS]
    elif host.program == "zensical":
        config["markdown_extensions"] = [*config["markdown_extensions"], {"apiglot.guest": options}]
        config |= {"extra_css": ["assets/apiglot/apiglot.css"], "extra_javascript": ["assets/apiglot/apiglot.js"]}
        config["watch"] = ["crds"]
    else:
        config["plugins"] = [*config["plugins"], {"apiglot": options}]
    write_files(root, files | {"mkdocs.yml": yaml.safe_dump(config)})
    if guest and host.translated:
        create_project(root / "api")


def build_host(host, root, *, guest=True):
    write_host(host, root, guest=guest)
    if guest and host.program == "zensical":
        run_apiglot("stubs", cwd=root)
    if host.program == "mike":
        run(root, "git", "init", "--quiet")
        run(root, "git", "commit", "--quiet", "--allow-empty", "--message", "Start")
        run(root, "mike", "deploy", "1.0")
        run(root, "git", "clone", "--quiet", "--branch", "gh-pages", ".", "published")
        return root / "published/1.0"
    if host.is_lowest:
        program = find_lowest("guest", host.program)
    else:
        # A warm process has run Apiglot, so a site without it would show its changes to MkDocs and Markdown too.
        program = host.program if guest else INSTALLED / host.program
    run(root, program, "build", "--strict", "-f", "mkdocs.yml")
    return root / "site"


def built_site(once, name):
    """Return a host's site with Apiglot in it, built once for all tests."""
    return once(f"guest-{name}", lambda root: build_host(HOSTS[name], root))[1]


def adopt_old_page(host, root):
    """Write a site with an old API page and a link to it, run `apiglot adopt`, and return the page."""
    write_host(host, root)
    files = {"api/spec.md": OLD_PAGE.read_text(encoding="utf-8"), "index.md": f"[TLS](api/spec.md#{OLD_ANCHOR})\n"}
    write_files(root / host.docs, files)
    if (navigation := root / "docs/.nav.yml").exists():
        navigation.write_text(navigation.read_text().replace("client.md", "client.md, api/spec.md"))
    run_apiglot("adopt", f"{host.docs}/api/spec.md", cwd=root)
    return root / host.docs / "api/spec.md"


def built_site_with_old_page(once, name):
    def build(root):
        host = HOSTS[name]
        page = adopt_old_page(host, root)
        if host.program == "zensical":
            page.unlink()
            run_apiglot("stubs", cwd=root)
        run(root, host.program, "build", "--strict", "-f", "mkdocs.yml")

    return once(f"adopted-{name}", build)[0] / "site"


def read_page(site, name):
    path = site / name / "index.html"
    path = path if path.is_file() else site / f"{name}.html"
    return lxml.html.document_fromstring(path.read_text(encoding="utf-8"))


def list_links(fragment):
    """Return the internal links of a fragment and of its field tree's data, as (path, anchor)."""
    hrefs = fragment.xpath(".//a/@href")
    for data in map(json.loads, fragment.xpath(".//@data-schema")):
        hrefs += data["types"]
        for row in (row for rows in (data["fields"], *data["types"].values()) for row in rows):
            hrefs += [each["url"] for each in (row, *row["type"]) if "url" in each] + row.get("targets", [])
    urls = [urlsplit(href) for href in hrefs if "#path=" not in href]
    return {(unquote(url.path), unquote(url.fragment)) for url in urls if not url.scheme}


def find_broken_links(site):
    pages = {path.resolve(): lxml.html.fromstring(path.read_bytes()) for path in site.rglob("*.html")}
    ids = {path: {"", *page.xpath("//@id")} for path, page in pages.items()}
    broken = []
    for path, page in pages.items():
        for href, anchor in set().union(*map(list_links, page.find_class("apiglot"))):
            target = (path.parent / href).resolve() if href else path
            if anchor not in ids.get(target / "index.html" if target.is_dir() else target, ()):
                broken.append(f"{path}: {href}#{anchor}")
    return broken
