"""Label the types that belong to no API group with their package, and give their pages readable names.

If `acme.config.v1.Rule` and `acme.auth.v1.Rule` both have a page, the slugs are `config-v1-rule` and `auth-v1-rule`.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from apiglot.model.api import CommonDefinition
from apiglot.model.paths import to_kebab_case
from apiglot.model.types import has_stage
from apiglot.sources.openapi.payloads import INLINE_PREFIX


def label_pages(pages: Sequence[CommonDefinition]) -> Iterator[CommonDefinition]:
    """Yield the pages with `package` set if there are several, and `slug` where the type's name is not enough."""
    packages = {_package_of(page) for page in pages} - {""}
    labels = {package: _shorten(package, packages) for package in packages}
    slug_counts = Counter(_slugify(page.definitions[0].short_name) for page in pages if page.group is None)
    for page in pages:
        first = page.definitions[0]
        label = labels.get(_package_of(page), "")
        slug = _slugify(first.short_name)
        is_declared_in_operation = first.name.startswith(INLINE_PREFIX) and first.heading
        if is_declared_in_operation:
            yield replace(page, slug=slug)
        elif label and slug_counts[slug] > 1:
            yield replace(page, package=label, slug=f"{_slugify(label)}-{slug}")
        else:
            yield replace(page, package=label if len(packages) > 1 else "")


def _package_of(page: CommonDefinition) -> str:
    name = page.definitions[0].name
    if page.group is not None or name.startswith((INLINE_PREFIX, "io.k8s.apimachinery.")):
        return ""
    return name.rpartition(".")[0]


def _shorten(package: str, packages: set[str]) -> str:
    """Return the shortest unique end of a package name that is more than a version: `config.v1`."""
    segments = package.split(".")
    for length in range(1, len(segments)):
        end = ".".join(segments[-length:])
        matches = [other for other in packages if f".{other}".endswith(f".{end}")]
        is_only_version = has_stage(end)
        if len(matches) == 1 and not is_only_version:
            return end
    return package


def _slugify(name: str) -> str:
    return "-".join(re.findall(r"[^\W_]+", to_kebab_case(name)))
