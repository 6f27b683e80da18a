# ruff: noqa: RUF001 - former starters are quoted in Ukrainian
"""Tell a home page that someone has written from a starter, which is the page that `init` and `sync` create.

With `page_fallback`, a written home page is translated or borrowed like any other page. A starter is never borrowed,
because each language can have one in its own words.
"""

import re
from collections.abc import Container

from apiglot.i18n.built_in.labels import find_built_in_label
from apiglot.listing.files import Folder
from apiglot.listing.plugins import find_obstacle
from apiglot.listing.settings import UNKNOWN

HOME_PAGES = ("index.md", "README.md")
"""In MkDocs' order of preference."""
_FRONT_MATTER = re.compile(r"\A---\n.*?^(?:---|\.\.\.)\n", re.DOTALL | re.MULTILINE)
"""`---`, YAML and `---`. MkDocs' parser is not used, so that `sync` does not load MkDocs for starters alone."""
_SUMMARY = "The resources, fields and operations of this API."
"""The sentence of templates/scaffold/index.md.jinja. If it or a translation changes, add the old text below."""
_SUMMARY_END = "\n{ .summary }"
_FORMER_TEXTS = (
    f"Every group of the API, with its kinds.{_SUMMARY_END}",
    f"Усі групи API з їхніми видами.{_SUMMARY_END}",
    f"API의 모든 그룹과 각 그룹에 속한 종류이다.{_SUMMARY_END}",
    (
        "This page is yours to write. The reference beside it comes from the model:\n\n"
        "1. `apiglot import DOCUMENT` reads an OpenAPI document or custom resource definitions.\n"
        "2. `apiglot update` gives translators their messages.\n"
        "3. `apiglot serve` shows the site while you work on it."
    ),
    (
        "Цю сторінку пишете ви. Довідник поруч із нею створюється з моделі:\n\n"
        "1. `apiglot import DOCUMENT` зчитує документ OpenAPI або визначення власних ресурсів.\n"
        "2. `apiglot update` готує повідомлення для перекладачів.\n"
        "3. `apiglot serve` показує сайт, поки ви над ним працюєте."
    ),
    (
        "이 페이지는 직접 작성한다. 함께 실리는 레퍼런스는 모델에서 만들어진다:\n\n"
        "1. `apiglot import DOCUMENT`는 OpenAPI 문서나 커스텀 리소스 정의를 읽는다.\n"
        "2. `apiglot update`는 번역자가 옮길 메시지를 준비한다.\n"
        "3. `apiglot serve`는 작업하는 동안 사이트를 보여 준다."
    ),
)
"""The text below the title in the starters of Apiglot 0.1."""


def is_starter(src_uri: str, page: bytes, locale: str) -> bool:
    """Return whether a page is the starter of any release. Its title and its front matter can be anything."""
    if src_uri not in HOME_PAGES:
        return False
    lines = page.decode("utf-8-sig", errors="replace").splitlines()
    body = _FRONT_MATTER.sub("", "".join(f"{line.rstrip()}\n" for line in lines))
    title, _, text = body.strip().partition("\n")
    text = text.strip()
    if not title.startswith("# "):
        return False
    # The page is English if the release that wrote it had no labels in its language.
    if text == _SUMMARY + _SUMMARY_END or text in _FORMER_TEXTS:
        return True
    # Reading the language's labels is slow, and most written pages end differently.
    return text.endswith(_SUMMARY_END) and text == find_built_in_label(locale, ("", _SUMMARY)) + _SUMMARY_END


def find_home_page(names: Container[str]) -> str:
    """Return the home page among the files of a language, or ""."""
    return next((name for name in HOME_PAGES if name in names), "")


def can_borrow_home_page(own: Folder, source: Folder, source_locale: str) -> bool:
    """Return whether `page_fallback` is certain to give a language a written home page if it has none itself."""
    name = find_home_page(source.names)
    if not name or is_starter(name, source.read(name), source_locale):
        return False
    for settings in (own.settings, source.settings):
        # With `draft_docs: !ENV DRAFTS`, only the build knows whether the page is published.
        is_unknown = any(settings.values.get(key) is UNKNOWN for key in ("exclude_docs", "draft_docs", "hooks"))
        if is_unknown or not settings.is_published(name):
            return False
    return not find_obstacle(own.settings, source.settings)
