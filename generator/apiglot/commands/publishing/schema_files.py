"""Plan the JSON Schema files for editors and manifest validators.

The layout is the one that kubeconform and yaml-language-server expect: `apps/deployment_v1.json`, and `all.json`, which
selects the schema by kind. The `-strict.json` variants reject unknown fields.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import msgspec

from apiglot.commands.publishing.briefs import collect_briefs
from apiglot.file_plan import Plan, is_inner_path, merge_plans, read_files
from apiglot.model.paths import disambiguate, safe_segment
from apiglot.model.types import GroupVersionKind
from apiglot.ownership import plan_output
from apiglot.workspace.state import ProjectState
from apiglot.writers.json_schema import JsonSchemaWriter, dispatch_schema

_GENERATED_PREFIX = b'{"$schema":"http://json-schema.org/draft-07/schema#"'
_REFERENCE = re.compile(r'"\$ref":"([^"#]+\.json)"')


def plan_schemas(project: ProjectState, locales: tuple[str, ...], folder: Path) -> Plan:
    """Plan the schema files of the given locales, each in its own subfolder.

    Raises:
        CatalogError: a catalog cannot be read.
        OutputError: a generated schema would overwrite a hand-written file.
    """
    plans = []
    for locale in locales:
        desired = {f"{locale}/{path}": data for path, data in schema_files(project, locale)}
        plans.append(plan_output(folder, locale, "schemas", desired, recognize=partial(_find_schemas, folder, locale)))
    return merge_plans(*plans)


def _find_schemas(folder: Path, locale: str) -> set[str]:
    """Recognize the schemas of a locale: the two that select by kind, and the files that they refer to."""
    found = set()
    for path, content in read_files(folder, (f"{locale}/all.json", f"{locale}/all-strict.json")).items():
        if content.startswith(_GENERATED_PREFIX) and b'"defaultSnippets"' in content:
            references = filter(is_inner_path, _REFERENCE.findall(content.decode(errors="replace")))
            found |= {path, *(f"{locale}/{each}" for each in references)}
    return found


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
