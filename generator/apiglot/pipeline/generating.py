"""model x locales -> docs/, pages for other docs sites, and JSON Schemas for editors, CI and programs.

In: a Project. Out: plans that make the files stand. Nothing is written here. Schemas stand by the layout that
kubeconform and yaml-language-server know: `apps/deployment_v1.json`, and `all.json`, which finds the kind by itself;
`-strict.json` refuse unknown fields.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from pathlib import Path

import msgspec
import yaml
from msgspec.structs import replace

from apiglot.bundled import bundled_path
from apiglot.config import FILE_NAME, Output
from apiglot.document.briefs import TypeBrief, type_briefs
from apiglot.document.localize import Document, Locale, localize
from apiglot.document.sitemap import ROOT
from apiglot.errors import ConfigError
from apiglot.model.api import Api, CommonDefinition
from apiglot.model.order import reached, used_types
from apiglot.model.paths import distinct, safe_segment
from apiglot.model.types import GroupVersionKind
from apiglot.pages.schemas import Schemas, any_kind
from apiglot.pipeline.project import Project
from apiglot.tree import Plan, generated, plan, read_tree, whole_folders
from apiglot.writers.export import export_files
from apiglot.writers.mkdocs import PARTIALS, MkDocsWriter
from apiglot.writers.templates import create_environment


def build_document(project: Project, locale: str) -> Document:
    """Return a project's reference in one locale.

    Raises:
        CatalogError: A catalog cannot be read.
    """
    return localize(project.outline, page_locale(project, locale))


def create_writer(project: Project, document: Document) -> MkDocsWriter:
    """Return the writer of a Document's pages, which uses the project's template overrides."""
    return MkDocsWriter(document, create_environment(project.template_folders, document.locale.translations))


def desired_pages(project: Project, locale: str) -> dict[str, str]:
    """Path relative to docs/ -> text of each page and partial of a locale.

    Raises:
        RenderError: a template fails.
        CatalogError: a catalog cannot be read.
    """
    writer = create_writer(project, build_document(project, locale))
    return {f"{locale}/{path}": text for path, text in writer.render_all()}


def page_locale(project: Project, locale: str) -> Locale:
    """What the texts of a locale are made with.

    Raises:
        CatalogError: a catalog cannot be read.
    """
    return Locale(project.languages.translations(locale), locale, project.config.address_links)


def output_plans(project: Project, locales: tuple[str, ...], outputs: tuple[Output, ...]) -> Iterator[tuple[str, Plan]]:
    """For each other docs site and locale: its folder, relative to the project, and what has to happen there.

    Raises:
        RenderError: a template fails.
        CatalogError: a catalog cannot be read.
        OutputError: a file that a person wrote stands where a page belongs.
    """
    for locale in locales:
        document = build_document(project, locale)
        jinja = create_environment(project.template_folders, document.locale.translations)
        for output in outputs:
            folder = output.folder.replace("{locale}", locale)
            files = export_files(output.format, document, output.by, jinja)
            existing = read_tree(project.root / folder, suffixes=(".md",))
            yield folder, plan(files, existing, generated)


def hidden_lines(names: tuple[str, ...]) -> Iterator[str]:
    """What the rules of `hide` keep off the pages, for the summary of a run."""
    if names:
        yield f"hidden by {FILE_NAME}: {len(names)} of the model's types and fields"
        yield from (f"  {name}" for name in names)


def pages_plan(project: Project, locales: tuple[str, ...]) -> Plan:
    """What `generate` would do to docs/: only files that it wrote itself are changed or removed.

    Raises:
        RenderError: a template fails.
        CatalogError: a catalog cannot be read.
        OutputError: a file that a person wrote stands where a page belongs.
    """
    desired: dict[str, str] = {}
    for locale in locales:
        desired |= desired_pages(project, locale)
    return docs_plan(project, locales, desired)


def docs_plan(project: Project, locales: tuple[str, ...], desired: Mapping[str, str]) -> Plan:
    """What has to happen to docs/ for the desired pages of some locales, and no others of ours, to stand.

    Raises:
        OutputError: a file that a person wrote stands where a page belongs.
    """
    folders = [f"{locale}/{folder}" for locale in locales for folder in (ROOT, PARTIALS)]
    existing = read_tree(project.root / project.config.paths.docs, *folders, suffixes=(".md",))
    partials = whole_folders(*(f"{locale}/{PARTIALS}" for locale in locales))
    return plan(desired, existing, lambda path, content: partials(path, content) or generated(path, content))


_OURS = b'{"$schema":"http://json-schema.org/draft-07/schema#"'


def schemas_plan(project: Project, locales: tuple[str, ...], folder: Path) -> Plan:
    """What has to happen to a folder for it to hold the schemas of some locales, each in a folder of its own.

    Raises:
        CatalogError: a catalog cannot be read.
        OutputError: a file that a person wrote stands where a schema belongs.
    """
    desired = {f"{locale}/{path}": data for locale in locales for path, data in schema_files(project, locale)}
    existing = read_tree(folder, *locales, suffixes=(".json",))
    return plan(desired, existing, lambda _, content: content.startswith(_OURS))


def schema_files(project: Project, locale: str) -> Iterator[tuple[str, bytes]]:
    """(path, text) of each schema of a locale.

    Raises:
        CatalogError: a catalog cannot be read.
    """
    api, briefs = told(project, locale)
    stems = distinct({resource.gvk: _stem(resource.gvk) for resource in api.resources})
    for end, schemas in ((".json", Schemas(api, briefs)), ("-strict.json", Schemas(api, strict=True))):
        for resource in api.resources:
            yield f"{stems[resource.gvk]}{end}", msgspec.json.encode(schemas.of(resource))
        yield f"all{end}", msgspec.json.encode(any_kind({gvk: f"{stem}{end}" for gvk, stem in stems.items()}))


def told(project: Project, locale: str) -> tuple[Api, dict[str, TypeBrief]]:
    """The model and what the site says of its types.

    Types of Kubernetes that custom resources name and do not bring, such as ObjectMeta, come from the model that ships,
    and lead where the pages link them.

    Raises:
        CatalogError: a catalog cannot be read.
    """
    api = project.visible.api
    briefs = type_briefs(api, project.outline, page_locale(project, locale), web_address(project.root, locale))
    if project.ships or all(name in briefs for definition in api.definitions() for name in used_types(definition)):
        return api, briefs
    shipped = Project(bundled_path())
    known = {definition.name: definition for definition in (*shipped.api.definitions(), *api.definitions())}
    kinds = [resource.definitions[0].name for resource in api.resources]
    names = sorted(set(reached(kinds, known, set())) - briefs.keys())
    links = project.config.definition_links
    there = type_briefs(shipped.api, shipped.outline, page_locale(shipped, locale))
    more = {name: _at(there[name], links.get(name, "")) for name in names}
    common = tuple(CommonDefinition(definitions=(known[name],)) for name in names)
    return replace(api, common=(*api.common, *common)), briefs | more


def _at(type_: TypeBrief, address: str) -> TypeBrief:
    """A type that stands on another site."""
    fields = tuple(replace(field, address=address) for field in type_.fields)
    return replace(type_, itself=replace(type_.itself, address=address), fields=fields)


def _stem(gvk: GroupVersionKind) -> str:
    return f"{safe_segment(gvk.group.lower() or 'core')}/{safe_segment(f'{gvk.kind}_{gvk.version}'.lower())}"


def web_address(project: Path, locale: str) -> Callable[[str], str] | None:
    """From an address relative to a locale to the one on the web; None where mkdocs.<locale>.yml has no site_url.

    Raises:
        ConfigError: the file is no YAML.
    """
    # MkDocs takes long to load, and few commands need it.
    from mkdocs.exceptions import ConfigurationError  # noqa: PLC0415
    from mkdocs.utils.yaml import yaml_load  # noqa: PLC0415

    path = project / f"mkdocs.{locale}.yml"
    try:
        with path.open("rb") as file:
            settings = yaml_load(file)
    except FileNotFoundError:
        return None
    except (yaml.YAMLError, ConfigurationError) as error:
        raise ConfigError(f"cannot be read: {error}; correct it", where=path.name) from None
    site_url = str(settings.get("site_url") or "")
    if not site_url:
        return None
    folders = settings.get("use_directory_urls", True)
    start = f"{site_url.rstrip('/')}/"
    return lambda address: start + (address if folders else address.replace("/#", ".html#"))
