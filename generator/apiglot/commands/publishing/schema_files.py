"""Plan the JSON Schema files for editors and manifest validators.

The layout is the one that kubeconform and yaml-language-server expect: `apps/deployment_v1.json`, and `all.json`, which
selects the schema by kind. The `-strict.json` variants reject unknown fields.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import msgspec

from apiglot.commands.publishing.briefs import collect_briefs
from apiglot.file_plan import Plan, plan_files, read_tree
from apiglot.model.paths import disambiguate, safe_segment
from apiglot.model.types import GroupVersionKind
from apiglot.workspace.state import ProjectState
from apiglot.writers.json_schema import JsonSchemaWriter, dispatch_schema

_GENERATED_PREFIX = b'{"$schema":"http://json-schema.org/draft-07/schema#"'


def schemas_plan(project: ProjectState, locales: tuple[str, ...], folder: Path) -> Plan:
    """Plan the schema files of the given locales, each in its own subfolder.

    Raises:
        CatalogError: a catalog cannot be read.
        OutputError: a generated schema would overwrite a hand-written file.
    """
    desired = {f"{locale}/{path}": data for locale in locales for path, data in schema_files(project, locale)}
    existing = read_tree(folder, *locales, suffixes=(".json",))
    return plan_files(desired, existing, lambda _, content: content.startswith(_GENERATED_PREFIX))


def schema_files(project: ProjectState, locale: str) -> Iterator[tuple[str, bytes]]:
    """Yield the path and content of each schema in one locale.

    Raises:
        CatalogError: a catalog cannot be read.
    """
    api, briefs = collect_briefs(project, locale)
    stems = disambiguate({resource.gvk: _file_stem(resource.gvk) for resource in api.resources})
    for end, schemas in (
        (".json", JsonSchemaWriter(api, briefs)),
        ("-strict.json", JsonSchemaWriter(api, strict=True)),
    ):
        for resource in api.resources:
            yield f"{stems[resource.gvk]}{end}", msgspec.json.encode(schemas.of(resource))
        yield f"all{end}", msgspec.json.encode(dispatch_schema({gvk: f"{stem}{end}" for gvk, stem in stems.items()}))


def _file_stem(gvk: GroupVersionKind) -> str:
    return f"{safe_segment(gvk.group.lower() or 'core')}/{safe_segment(f'{gvk.kind}_{gvk.version}'.lower())}"
