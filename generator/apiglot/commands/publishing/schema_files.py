"""Plan the JSON Schema files for editors and manifest validators.

The layout is the one that kubeconform and yaml-language-server expect: `apps/deployment_v1.json`, and `all.json`, which
selects the schema by kind. The `-strict.json` variants reject unknown fields.
"""

from collections.abc import Iterable, Iterator, Mapping
from functools import partial
from pathlib import Path

import msgspec

from apiglot.cache import digest, digest_values
from apiglot.commands.publishing.briefs import add_built_in_types, collect_briefs
from apiglot.document.localize import Document
from apiglot.files.ownership import plan_output
from apiglot.files.ownership.references import find_schemas
from apiglot.files.plan import Plan, locate_errors_in, merge_plans
from apiglot.fragments.theme_strings import describe_origin, load_attributions
from apiglot.i18n.built_in.descriptions import has_own_wordings
from apiglot.model.api import Api
from apiglot.model.paths import disambiguate, safe_segment
from apiglot.model.types import GroupVersionKind
from apiglot.record import Record
from apiglot.site.records import MkDocsOptions
from apiglot.workspace.documents import build_document
from apiglot.workspace.state import ProjectState
from apiglot.writers.schemas.json_schema import JsonSchemaWriter, dispatch_schema


class Schemas(Record, frozen=True, kw_only=True):
    """Schema files, by their path."""

    files: dict[str, bytes]
    keys: dict[str, str]
    """A digest of the texts in each file."""


def plan_schemas(project: ProjectState, locales: tuple[str, ...], folder: Path) -> Plan:
    """Plan the schema files of the given locales, each in its own subfolder.

    Raises:
        CatalogError: a catalog cannot be read.
        OutputError: a generated schema would overwrite a hand-written file.
    """
    plans = []
    for locale in locales:
        desired = {f"{locale}/{path}": data for path, data in schema_files(project, locale)}
        find_own = partial(find_schemas, folder, locale)
        unlisted = partial(_find_unlisted_schemas, folder, locale)
        with locate_errors_in(folder):
            plans.append(plan_output(folder, locale, "schemas", desired, recognize=find_own, find_unlisted=unlisted))
    return merge_plans(*plans)


def _find_unlisted_schemas(folder: Path, locale: str, known: set[str]) -> dict[str, bool]:
    """Return the generated schemas that are not `known`. True means that a file is Apiglot's, not a user's copy."""
    return dict.fromkeys(find_schemas(folder, locale) - known, True)


def schema_files(project: ProjectState, locale: str) -> Iterator[tuple[str, bytes]]:
    """Yield the path and content of each schema in one locale.

    Raises:
        CatalogError: a catalog cannot be read.
    """
    for schemas in (render_described_schemas(project, locale), render_strict_schemas(project)):
        yield from schemas.files.items()


def render_described_schemas(
    project: ProjectState, locale: str, previous: Schemas | None = None, options: MkDocsOptions | None = None
) -> Schemas:
    """Return a locale's schemas with descriptions. Unchanged ones are taken from `previous`, made from this model."""
    api, briefs = collect_briefs(project, locale, options)
    writer = JsonSchemaWriter(api, briefs, hidden=project.visible.hidden)
    paths = _list_paths(api, ".json")
    digests = {name: digest(msgspec.msgpack.encode(brief)) for name, brief in briefs.items()}
    document = build_document(project, locale)
    attributions = load_attributions(locale, project.root)
    uses_built_in = project.config.translations.built_in
    with_built_in = _find_built_in_types(document, briefs, project.visible.replaced) if uses_built_in else set()
    files, keys = {}, {}
    for resource in api.resources:
        path = paths[resource.gvk]
        types = writer.list_types(resource)
        is_model_written = not with_built_in.isdisjoint(types)
        origin = describe_origin(document.locale.translations.ui, attributions, has_built_in=is_model_written)
        keys[path] = digest_values([digests.get(name) for name in types], origin)
        if previous and previous.keys.get(path) == keys[path]:
            files[path] = previous.files[path]
        else:
            files[path] = msgspec.json.encode(writer.of(resource, comment="\n".join(origin)))
    return Schemas(files=files | {"all.json": msgspec.json.encode(dispatch_schema(paths))}, keys=keys)


def _find_built_in_types(document: Document, names: Iterable[str], replaced: Mapping[str, str]) -> set[str]:
    """Return those of the types whose descriptions include a built-in translation."""
    if not has_own_wordings(document.locale.translations.locale):
        return set()
    sections = {section.definition: section for page in document.pages for section in getattr(page, "sections", ())}
    with_built_in = set()
    for name in names:
        section = sections.get(replaced.get(name, name))
        # A type without a section is Kubernetes' own, such as the ObjectMeta of a CRD or a linked type.
        if section is None or document.shows_built_in(section):
            with_built_in.add(name)
    return with_built_in


def render_strict_schemas(project: ProjectState) -> Schemas:
    """Return the schemas that reject unknown fields. They have no descriptions, so all locales share them."""
    api = add_built_in_types(project)
    writer = JsonSchemaWriter(api, strict=True, hidden=project.visible.hidden)
    paths = _list_paths(api, "-strict.json")
    files = {paths[resource.gvk]: msgspec.json.encode(writer.of(resource)) for resource in api.resources}
    return Schemas(files=files | {"all-strict.json": msgspec.json.encode(dispatch_schema(paths))}, keys={})


def _list_paths(api: Api, suffix: str) -> dict[GroupVersionKind, str]:
    stems = disambiguate({resource.gvk: _file_stem(resource.gvk) for resource in api.resources})
    return {gvk: stem + suffix for gvk, stem in stems.items()}


def _file_stem(gvk: GroupVersionKind) -> str:
    return f"{safe_segment(gvk.group.lower() or 'core')}/{safe_segment(f'{gvk.kind}_{gvk.version}'.lower())}"
