"""Find the unsigned files that a signed one refers to. Before 0.3.0, no file list had them."""

import re
from pathlib import Path

from apiglot.files.ownership.signatures import is_generated_page, is_signed
from apiglot.files.plan import is_inner_path, read_files, read_tree

# The path in `--8<-- "en/_partials/pretty.md"`.
_SNIPPET = re.compile(r'--8<-- "([^":\n]+)')
# The path in `"$ref":"apps/deployment_v1.json"`.
_REFERENCE = re.compile(r'"\$ref":"([^"#]+\.json)"')


def find_included_partials(docs: Path, locale: str) -> set[str]:
    """Return the partials that the generated pages of a locale include, by path relative to `docs`."""
    included = set()
    for page in read_tree(docs, f"{locale}/reference", suffixes=(".md",)).values():
        if is_generated_page(page):
            included.update(_SNIPPET.findall(page.decode(errors="replace")))
    return {path for path in included if path.startswith(f"{locale}/_partials/") and is_inner_path(path)}


def find_schemas(folder: Path, locale: str) -> set[str]:
    """Return the two schemas of a locale that select by kind, and those that they refer to, relative to `folder`."""
    schemas = set()
    for path, content in read_files(folder, (f"{locale}/all.json", f"{locale}/all-strict.json")).items():
        if is_signed(f"/{path}", content):
            references = filter(is_inner_path, _REFERENCE.findall(content.decode(errors="replace")))
            schemas.add(path)
            schemas.update(f"{locale}/{reference}" for reference in references)
    return schemas
