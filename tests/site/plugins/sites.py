"""Sites with other plugins, and their counterparts in plain MkDocs."""

import shutil
from dataclasses import dataclass, field

import lxml.html
import yaml

from tests.guest.hosts import find_with_plugins, read_page, run, write_files

TRANSLATED, BORROWED = GUIDES = ("guide/start", "guide/fares")


@dataclass(frozen=True)
class Setup:
    plugins: dict = field(default_factory=dict)
    """Listed after `search`. Apiglot comes before them, unless it is among them."""
    text: str = ""
    """The end of both guides."""
    files: dict = field(default_factory=dict)
    settings: dict = field(default_factory=dict)


def write_project(ferry, root, setup, *, is_plain=False):
    """Write and commit a project with two guides. A plain one has only the English pages, and no Apiglot."""
    shutil.copytree(ferry, root, ignore=shutil.ignore_patterns("site", ".apiglot"))
    config = yaml.safe_load((root / "mkdocs.yml").read_text(encoding="utf-8")) | setup.settings
    if "apiglot" in setup.plugins:
        del config["plugins"]["apiglot"]
    config["plugins"] |= setup.plugins
    files = {
        "docs/en/guide/start.md": f"# Start\n\nBoard early.\n\n## Quay\n\n{setup.text}\n",
        "docs/uk/guide/start.md": f"# Початок\n\nПриходьте рано.\n\n## Quay\n\n{setup.text}\n",
        "docs/en/guide/fares.md": f"# Fares\n\nPay aboard.\n\n## Coins\n\n{setup.text}\n",
    }
    if is_plain:
        del config["plugins"]["apiglot"]
        config["docs_dir"] = "docs/en"
        shutil.rmtree(root / "docs/en/reference")
        files |= {".gitignore": "", "docs/en/reference/index.md": "# Reference\n"}
    write_files(root, files | setup.files | {"mkdocs.yml": yaml.safe_dump(config, sort_keys=False)})
    run(root, "git", "init", "--quiet")
    run(root, "git", "add", "--all")
    run(root, "git", "commit", "--quiet", "--message", "Start", "--date", "2021-03-04T12:00:00Z")
    return root


def build(root, program="apiglot", *, check=True):
    return run(root, find_with_plugins(program), "build", "--strict", check=check)


def read_section(site, name):
    """Return the words, anchors and links of a guide after its first subheading, which no language changes."""
    # The date is outside the element that gives a borrowed text its language.
    elements = read_page(site, name).xpath("(//article//h2)[1]/following-sibling::* | //article/aside")
    return [part for element in elements if "page-links" not in element.classes for part in _list_parts(element)]


def find_lost_reference(ferry, root):
    """Return the words, anchors and links of generated text that a site has only without other plugins."""
    return sorted(set(_iter_reference(ferry / "site")) - set(_iter_reference(root / "site")))


def _iter_reference(site):
    for path in (*site.glob("*/reference/**/index.html"), *site.glob("*/index.html")):
        page = lxml.html.fromstring(path.read_text(encoding="utf-8"))
        for element in page.xpath("//article | //head/title"):
            yield from ((path.relative_to(site).as_posix(), part) for part in _list_parts(element))


def _list_parts(element):
    return [*" ".join(element.itertext()).split(), *element.xpath(".//@id | .//@href")]
