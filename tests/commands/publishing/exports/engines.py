"""Render exported Markdown as GitHub and Hugo do, and check its links."""

import posixpath
import subprocess
import sys
from pathlib import Path

import lxml.html
from markdown_it import MarkdownIt

GFM = MarkdownIt("commonmark").enable(["table", "strikethrough"])
SETTINGS = """\
baseURL: https://example.org/
markup: {goldmark: {renderer: {unsafe: true}}}
disableKinds: [taxonomy, term, rss, sitemap]
"""


def read(text: str) -> lxml.html.HtmlElement:
    """A page as GitHub reads it."""
    body = text.split("---\n", 2)[2]
    return lxml.html.document_fromstring(f"<div>{GFM.render(body)}</div>")


def hugo(folder: Path) -> dict[str, lxml.html.HtmlElement]:
    """The pages that Hugo makes of `content/`; a warning ends it."""
    (folder / "hugo.yaml").write_text(SETTINGS, encoding="utf-8")
    layouts = folder / "layouts/_default"
    layouts.mkdir(parents=True)
    for name in ("single", "list"):
        (layouts / f"{name}.html").write_text("<!doctype html><body><main>{{ .Content }}</main>", encoding="utf-8")
    done = subprocess.run(
        [sys.executable, "-m", "hugo", "--panicOnWarning"], cwd=folder, capture_output=True, text=True, check=False
    )
    assert 0 == done.returncode, done.stdout + done.stderr
    public = folder / "public"
    return {
        path.relative_to(public).as_posix(): lxml.html.document_fromstring(path.read_text(encoding="utf-8"))
        for path in public.rglob("*.html")
    }


def check_links(trees: dict[str, lxml.html.HtmlElement]) -> None:
    ids = {path: [each.get("id") for each in tree.iter() if each.get("id")] for path, tree in trees.items()}

    assert all(len(each) == len({*each}) for each in ids.values())
    for path, tree in trees.items():
        for link in tree.iter("a"):
            target, _, anchor = (link.get("href") or "").partition("#")
            if link.get("href") and ":" not in target:
                page = posixpath.normpath(posixpath.join(posixpath.dirname(path), target)) if target else path
                assert page in ids, (path, link.get("href"))
                assert not anchor or anchor in ids[page], (path, link.get("href"))
