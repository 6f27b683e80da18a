"""`apiglot check`: is what is committed what would be generated, and is all of it sound? Nothing is written.

In: a Project. Out: Findings of the model, the catalogs, the pages and the links, each with what mends it: files that
differ from what `update` and `generate` would write, what i18n's checks find in translations, links that lead nowhere,
names in apiglot.yml or below templates/ that meet nothing, and what the schemas refuse in the examples of overlays.
Links to other hosts are never fetched.
"""

from __future__ import annotations

import difflib
import os
import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from itertools import chain, count
from pathlib import Path
from typing import Literal

from jinja2 import Environment, TemplateError
from jinja2.meta import find_referenced_templates

from apiglot.bundled import bundled_path
from apiglot.config import FILE_NAME, SOURCE_LANGUAGE, hidden
from apiglot.i18n.checks.finding import Context, Finding, finding_of, kept
from apiglot.i18n.checks.locale import WrittenPage, broken, catalog_findings, published_findings, written_findings
from apiglot.i18n.checks.registry import CHECKS
from apiglot.i18n.messages import unused_splits
from apiglot.i18n.po import same_messages
from apiglot.model.api import Page, Resource
from apiglot.model.hiding import names
from apiglot.model.overlay import Overlay, meant
from apiglot.model.paths import Stems
from apiglot.model.yamlread import escaped, line_numbers, nearest, plain_data
from apiglot.output import counted
from apiglot.pages.schemas import Schemas, Step, faults
from apiglot.pipeline.generating import output_plans, pages_plan
from apiglot.pipeline.importing import ImportRequest, model_plan, planned_import, sources_present
from apiglot.pipeline.project import Project
from apiglot.pipeline.updating import contexts, planned_update
from apiglot.processes import Processes, result
from apiglot.site.article import codes as code_spans
from apiglot.tree import Plan, generated, read_tree

CheckPart = Literal["model", "pages", "catalogs", "links"]
PARTS: tuple[CheckPart, ...] = ("model", "pages", "catalogs", "links")
_DIFF_LINES = 12
_LARGE = 1_000_000
"""Bytes of model files; all of Kubernetes 1.36 has 2.4 million."""


def is_worth_a_process(project: Project) -> bool:
    """Whether a second process saves more time than it takes to start: of all of Kubernetes, a third."""
    return (os.cpu_count() or 1) > 1 and sum(map(len, project.model_files.values())) > _LARGE


def findings(project: Project, parts: tuple[CheckPart, ...] = PARTS, *, parallel: bool = False) -> tuple[Finding, ...]:
    """Everything that is wrong in the named parts, without what the project accepts.

    parallel: another process looks at the pages while this one looks at the catalogs; the findings are the same.

    Raises:
        ModelError: the model cannot be read.
        RenderError: a template fails.
        CatalogError: a catalog cannot be parsed, and pages were asked for without catalogs.
    """
    if "catalogs" in parts and "pages" in parts and parallel:
        with Processes(1, __name__) as other:
            pages = other.submit(_page_findings_at, project.root, parts)
            found = (*_found(project, parts), *result(pages))
    else:
        found = (*_found(project, parts), *_page_findings(project, parts))
    ignores = project.config.checks.ignore
    paths = {message.msgid: tuple(map(str, message.paths)) for message in project.languages.messages} if ignores else {}
    # An ignore is unused only where everything was looked at.
    return kept(found, ignores, paths, CHECKS if set(parts) == set(PARTS) else {finding.check for finding in found})


def _found(project: Project, parts: tuple[CheckPart, ...]) -> Iterator[Finding]:
    """Everything that is wrong in the named parts, the pages apart."""
    errors = project.languages.catalogs.errors
    if "model" in parts:
        yield from _source_findings(project)
        yield from _model_findings(project)
    if "catalogs" in parts:
        yield from map(broken, errors)
        if not errors:
            yield from _drift(planned_update(project).plan, project, "", "catalog")
        for context in contexts(project):
            yield from _locale_findings(project, context)
        for path in unused_splits(project.readable(project.api), project.config.splits):
            yield finding_of("split-unused", FILE_NAME, f"split: {path} has no text; correct the path or take it out")
    if "links" in parts:
        yield from _broken_links(project)
        yield from _windows_lines(project)
        yield from settings_findings(project)


def _page_findings(project: Project, parts: tuple[CheckPart, ...]) -> Iterator[Finding]:
    if "pages" not in parts:
        return
    yield from _unused_templates(project)
    # No page can be rendered with a broken catalog; where catalogs are looked at, that is a finding of theirs.
    if not project.languages.catalogs.errors or "catalogs" not in parts:
        locales = project.config.locale_codes
        yield from _drift(pages_plan(project, locales), project, project.config.paths.docs, "page")
        for folder, other in output_plans(project, locales, project.config.outputs):
            yield from _drift(other, project, folder, "page")


def _page_findings_at(root: Path, parts: tuple[CheckPart, ...]) -> tuple[Finding, ...]:
    """The same in another process, which reads the project for itself."""
    return tuple(_page_findings(Project(root), parts))


def _model_findings(project: Project) -> Iterator[Finding]:
    yield from _drift(model_plan(project, project.imported), project, project.config.paths.model, "model")
    yield from (finding_of(check, FILE_NAME, line) for check, line in _unused_settings(project))
    yield from example_findings(project)


def _source_findings(project: Project) -> Iterator[Finding]:
    """Whether an import would change the model, where all sources are there to be read."""
    if sources_present(project):
        found = planned_import(project, ImportRequest())
        for path in (*(file.path for file in (*found.plan.added, *found.plan.changed)), *found.plan.removed):
            yield finding_of("source-changed", f"{project.config.paths.model}/{path}")


def _windows_lines(project: Project) -> Iterator[Finding]:
    paths = project.config.paths
    files = read_tree(project.root, paths.model, paths.locales, paths.docs, suffixes=(".yaml", ".po", ".pot", ".md"))
    if found := [path for path, content in files.items() if b"\r\n" in content]:
        advice = "write `* text=auto eol=lf` into .gitattributes, then run `git add --renormalize .`"
        what = f"line ends are CRLF in {counted(len(found), 'file')}; {advice}"
        yield finding_of("lines-windows", found[0], what)


def _drift(plan: Plan, project: Project, folder: str, noun: str) -> Iterator[Finding]:
    """What a plan would change, as findings."""
    for file in plan.added:
        yield finding_of(f"{noun}-missing", _relative_path(folder, file.path))
    for file in plan.changed:
        place = _relative_path(folder, file.path)
        before = (project.root / place).read_bytes()
        if noun == "catalog" and _differs_in_header_alone(before, file.content):
            continue
        if place.endswith(".po") and same_messages(before, file.content):
            yield finding_of("catalog-stale", place, "only its form differs; run `apiglot update`")
            continue
        line, detail = _first_difference(before, file.content)
        yield finding_of(f"{noun}-stale", place, line=line, detail=detail)
    for path in plan.removed:
        yield finding_of(f"{noun}-orphaned", _relative_path(folder, path))


def _differs_in_header_alone(before: bytes, after: bytes) -> bool:
    """Whether a catalog is as it should be but for what an editor, such as Weblate, writes into each header."""
    (old, _, old_rest), (new, _, new_rest) = before.partition(b"\n\n"), after.partition(b"\n\n")
    missing = set(new.splitlines()) - set(old.splitlines())
    return old_rest == new_rest and all(line.startswith(b'"Plural-Forms:') for line in missing)


def _relative_path(folder: str, path: str) -> str:
    return f"{folder}/{path}" if folder else path


def _first_difference(before: bytes, after: bytes) -> tuple[int, tuple[str, ...]]:
    """The first line that differs, and a short unified diff."""
    old, new = (data.decode(errors="replace").splitlines() for data in (before, after))
    lines = list(difflib.unified_diff(old, new, "committed", "generated", lineterm="", n=0))
    match = re.match(r"@@ -(\d+)", lines[2]) if len(lines) > 2 else None  # noqa: PLR2004 - two lines of file names
    rest = len(lines) - _DIFF_LINES
    cut = (f"... {counted(rest, 'more line')}",) if rest > 0 else ()
    return int(match[1]) if match else 1, (*lines[:_DIFF_LINES], *cut)


def _locale_findings(project: Project, context: Context) -> Iterator[Finding]:
    catalogs = project.languages.catalogs.of(context.locale)
    yield from catalog_findings(catalogs, context)
    pages = read_tree(project.root, f"{project.config.paths.docs}/{context.locale}", suffixes=(".md",))
    yield from published_findings(catalogs, (text.decode(errors="replace") for text in pages.values()), context)
    if not project.languages.catalogs.errors:
        yield from _written_findings(project, context, pages)


def _written_findings(project: Project, context: Context, pages: Mapping[str, bytes]) -> Iterator[Finding]:
    """What is wrong in the pages of a locale that somebody wrote by hand."""
    docs, word = project.config.paths.docs, project.languages.translations(context.locale).ui
    for path, content in pages.items():
        if not generated(path, content) and "_partials/" not in path:
            english = project.root / docs / SOURCE_LANGUAGE / path.removeprefix(f"{docs}/{context.locale}/")
            source = english.read_text(encoding="utf-8", errors="replace") if english.is_file() else ""
            page = WrittenPage(where=path, text=content.decode(errors="replace"), english=source)
            yield from written_findings(page, context, word)


def _unused_settings(project: Project) -> Iterator[tuple[str, str]]:
    """(check, line) of what apiglot.yml says of hidden names, groups, links and kinds that the model does not have."""
    config = project.config
    yield from (("hide-unused", line) for line in unused_hide_lines(project))
    groups, kinds = ({getattr(page, name) for page in project.api.resources} for name in ("group", "kind"))
    for group in config.groups:
        if group.name not in groups:
            yield "setting-unused", f"groups: the model has no group {group.name!r}{_advice(group.name, groups)}"
    # Names and addresses stand in the files as they are.
    for target in sorted(config.links):
        if not any(target.encode() in content for content in project.model_files.values()):
            yield "setting-unused", f"links: {target} stands nowhere in the model; correct it or take it out"
    for what, kind in config.names.items():
        if kind and kind not in kinds:
            yield "setting-unused", f"names: {what}: the model has no kind {kind}{_advice(kind, kinds)}"


def _advice(name: str, names: Iterable[str]) -> str:
    return nearest(name, names) or "; correct it or take it out"


def unused_hide_lines(project: Project) -> Iterator[str]:
    """Each rule of `hide` that fits nothing, and what to do."""
    known = tuple(names(project.api)) if project.config.hide else ()
    for pattern in project.config.hide:
        if not any(map(hidden((pattern,)), known)):
            yield f"hide: {pattern} fits nothing of the model{_advice(pattern, known)}"


_NOT_OF_PAGES = ("theme/", "root/", "scaffold/")
"""Folders of templates that make something else than pages of the reference."""
_CUSTOM_DIR = re.compile(r"""^\s+custom_dir:\s*["']?([^"'#\n]+)""", re.MULTILINE)


def shipped_templates() -> tuple[str, ...]:
    """The names of the templates that make pages, sorted; a project's own file of the same name wins."""
    return tuple(name for name in read_tree(bundled_path("templates")) if not name.startswith(_NOT_OF_PAGES))


def _unused_templates(project: Project) -> Iterator[Finding]:
    """Each file that takes the place of no template, and that no other of the project includes, imports or extends."""
    if project.ships:
        return
    folder = project.config.paths.templates
    theme = _theme_folders(project)
    own = read_tree(project.root / folder)
    own = {
        name: data
        for name, data in own.items()
        if not f"{folder}/{name}".startswith(theme) and not _is_no_template(name)
    }
    replaceable = shipped_templates()
    unused = sorted(own.keys() - set(replaceable))
    used = _templates_in_use(own) if unused else frozenset()
    for name in unused:
        if used is not None and name not in used:
            advice = nearest(name, replaceable) or "; correct its name, or take it out"
            yield finding_of(
                "template-unused",
                f"{folder}/{name}",
                f"shapes no page: no template that ships has this name, and none of the project uses it{advice}",
            )


def _templates_in_use(templates: Mapping[str, bytes]) -> frozenset[str] | None:
    """The templates that others of the project name; None where a name is only known when a page is made."""
    found: set[str | None] = set()
    for name, data in templates.items():
        found |= _referenced(data.decode(errors="replace")) - {name}
    return None if None in found else frozenset(filter(None, found))


def _referenced(text: str) -> set[str | None]:
    try:
        return set(find_referenced_templates(Environment(autoescape=True).parse(text)))
    except TemplateError:
        # Whoever makes the pages says what is wrong; what the template names is unknown until then.
        return {None}


def _theme_folders(project: Project) -> tuple[str, ...]:
    """Where MkDocs looks for files of the theme, below the project."""
    settings = chain(project.root.glob("mkdocs.yml"), project.root.glob("mkdocs.*.yml"))
    texts = (path.read_text(encoding="utf-8", errors="replace") for path in settings)
    named = {match[1].strip().removeprefix("./").rstrip("/") for text in texts for match in _CUSTOM_DIR.finditer(text)}
    return tuple(f"{name}/" for name in sorted({f"{project.config.paths.templates}/theme", *named}))


def _is_no_template(name: str) -> bool:
    """Whether a file is for people or programs that keep the folder: `README.md`, `.gitkeep`."""
    file = name.rpartition("/")[2]
    return file.startswith((".", "README"))


_LINK = re.compile(r"\](?<!\\\])\((?!<)([^()\s]+)\)")
_ANCHOR = re.compile(r"\{(?:[^{}]*\s)?#([^\s}]+)[^{}]*\}")
_EXTERNAL = re.compile(r"[a-z][a-z0-9+.-]*:", re.IGNORECASE)
_EXTENSIONS = (
    "admonition",
    "attr_list",
    "def_list",
    "md_in_html",
    "tables",
    "pymdownx.details",
    "pymdownx.superfences",
)
"""Those of the Markdown extensions of a page that decide what is code."""


def _broken_links(project: Project) -> Iterator[Finding]:
    """Relative links of the pages below docs/ that lead nowhere."""
    docs = project.config.paths.docs
    for locale in project.config.locale_codes:
        pages = _LocalePages(read_tree(project.root / docs, locale))
        for path, text in pages.texts.items():
            # Few pages have a link that fails even in their code: only those are converted.
            if any(pages.fault(path, link) for link in set(_LINK.findall(text))):
                yield from _faulty_links(path, text, pages, docs)


class _LocalePages:
    """The files of a locale, and where links lead among them."""

    def __init__(self, files: Mapping[str, bytes]) -> None:
        self._files = files
        self.texts = {path: data.decode(errors="replace") for path, data in files.items() if path.endswith(".md")}
        self._anchors = {path: frozenset(_ANCHOR.findall(text)) for path, text in self.texts.items()}

    def fault(self, path: str, link: str) -> str:
        """What is wrong with a link of a page; empty when it leads where it says, or out of these files."""
        target, _, anchor = link.partition("#")
        if _EXTERNAL.match(target) or target.startswith("/"):
            return ""
        page = posixpath.normpath(posixpath.join(posixpath.dirname(path), target)) if target else path
        if page not in self._files and f"{page}.md" not in self._files:
            return "leads to no page"
        if anchor and page in self._anchors and not self._has(page, anchor):
            return "leads to no anchor of its page"
        return ""

    def _has(self, page: str, anchor: str) -> bool:
        """Whether a page has an anchor: its own words in generated pages, any heading in those written by hand."""
        return anchor in self._anchors[page] or b"generated_by: apiglot" not in self._files[page]


def _faulty_links(path: str, text: str, pages: _LocalePages, docs: str) -> Iterator[Finding]:
    """The faults of what is a link once the page is converted: what stands in code only looks like one."""
    # Loaded where a link is in doubt: most runs of `check` need no Markdown.
    from markdown import Markdown  # noqa: PLC0415

    md = Markdown(extensions=_EXTENSIONS)
    numbers = count()
    numbered = _LINK.sub(lambda _: f"](link-{next(numbers)})", text)
    lines, is_generated = numbered.split("\n"), generated(path, text.encode())
    converted = cache(lambda source: md.reset().convert(source))
    for number, match in enumerate(_LINK.finditer(text)):
        if fault := pages.fault(path, match[1]):
            line = text.count("\n", 0, match.start()) + 1
            # In a generated page no code span goes beyond its line. So the line alone tells that a pattern such as
            # `[a-z]([a-z]*)` is code, where the whole page of a large kind would take seconds.
            spans = code_spans(converted(lines[line - 1].strip())) if is_generated else ()
            if f"](link-{number})" not in "".join(spans) and f'href="link-{number}"' in converted(numbered):
                yield finding_of("link-broken", f"{docs}/{path}", f"{match[1]} {fault}; correct the link", line=line)


def settings_findings(project: Project) -> Iterator[Finding]:
    """Locales that the settings of MkDocs lack, or have too many."""
    codes = set(project.config.locale_codes)
    standing = {path.name.split(".")[1] for path in project.root.glob("mkdocs.*.yml")}
    for code in sorted(codes - standing):
        yield finding_of(
            "settings-apart", f"mkdocs.{code}.yml", "is missing, but apiglot.yml has the locale; run `apiglot update`"
        )
    for code in sorted(standing - codes):
        yield finding_of(
            "settings-apart",
            f"mkdocs.{code}.yml",
            "is for a locale that apiglot.yml does not have; add it there or delete it",
        )
    for code in sorted(codes):
        if not has_home(project, code):
            home = f"{project.config.paths.docs}/{code}/index.md"
            yield finding_of("settings-apart", home, "is missing, so the locale has no home page; run `apiglot update`")
    yield from _switcher_findings(project.root / "mkdocs.yml", codes)


def has_home(project: Project, locale: str) -> bool:
    """Whether a locale has a home page, by one of the names that MkDocs knows."""
    folder = project.root / project.config.paths.docs / locale
    return any((folder / name).is_file() for name in ("index.md", "README.md"))


def _switcher_findings(path: Path, codes: set[str]) -> Iterator[Finding]:
    if not path.is_file():
        yield finding_of("settings-apart", path.name, "is missing; `apiglot init` in another folder writes one to copy")
        return
    text = path.read_text(encoding="utf-8", errors="replace")
    # Where nothing is said of languages, the plugin says it.
    listed = set(re.findall(r"link: /([\w-]+)/", text)) if "alternate:" in text else codes
    for code in sorted(codes - listed):
        yield finding_of(
            "settings-apart",
            path.name,
            f"its `alternate` has no /{code}/; run `apiglot update`, or add the language there",
        )
    for code in sorted(listed - codes):
        yield finding_of(
            "settings-apart",
            path.name,
            f"its `alternate` has /{code}/, but apiglot.yml does not; add it there, or take it out here",
        )


_LONGEST = 200
"""Characters of a message."""


def example_findings(project: Project) -> Iterator[Finding]:
    """What the schemas refuse in the examples of overlays, in the order of the files."""
    given = [each for each in project.overlays if each.file.example or each.file.examples]
    if not given:
        return
    api = project.visible.api
    pages = dict(Stems(project.api).pages(api))
    schemas = Schemas(api, strict=True)
    for overlay in given:
        # What is hidden has no page, and its example no reader.
        if page := pages.get(overlay.page):
            yield from _faults(overlay, page, schemas)


def _faults(overlay: Overlay, page: Page, schemas: Schemas) -> Iterator[Finding]:
    lines = line_numbers(overlay.text)
    if overlay.file.example and isinstance(page, Resource):
        within = line_numbers(overlay.file.example)
        for path, message in faults(schemas.of(page), plain_data(overlay.file.example, where=overlay.where)):
            # The text of a block begins below its key.
            line = lines["/example"] + next((within[each] for each in _upwards(path) if each in within), 1)
            yield _refused(overlay, line, ("example", *path), message)
    places = meant(page.definitions)
    types = {definition.name: definition for definition in page.definitions}
    for address, example in overlay.file.examples.items():
        # What is hidden has no place.
        for name, field in places.get(address, ()):
            whole = schemas.of_type(types[name])
            schema = {**whole["properties"][field], "definitions": whole["definitions"]} if field else whole
            for path, message in faults(schema, example.value):
                yield _refused(overlay, lines[f"/examples/{escaped(address)}"], (address, *path), message)


def _upwards(path: tuple[Step, ...]) -> Iterator[str]:
    """The JSON pointer of a path, then those of what holds it."""
    for length in range(len(path), 0, -1):
        yield "".join(f"/{escaped(step)}" for step in path[:length])


def _refused(overlay: Overlay, line: int, place: tuple[Step, ...], message: str) -> Finding:
    what, *path = map(str, place)
    advice = ": ".join(filter(None, (what, ".".join(path), _cut(message))))
    return finding_of("example-invalid", overlay.where, advice, line=line)


def _cut(message: str) -> str:
    """A message without most of a value that it repeats."""
    return message if len(message) <= _LONGEST else f"{message[: _LONGEST // 2]} … {message[-_LONGEST // 2 :]}"
