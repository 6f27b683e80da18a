"""Warn of a `$ref` within the sources that has no target, which is usually a typo."""

from apiglot.config import ConfigFile
from apiglot.model.suggestions import suggest_name
from apiglot.output import limit_repeats
from apiglot.sources import ImportResult
from apiglot.sources.report import BrokenReference, LeftOut


def describe_broken_references(result: ImportResult, config: ConfigFile) -> list[str]:
    """Return a warning with the place of each broken reference, without `warning: `."""
    defined = {definition.name for definition in (result.whole or result.api).definitions()}
    warnings = []
    for broken in _list_mistakes(result, config):
        problem = f"$ref {broken.ref!r} has no target"
        if broken.cause:
            problem += f": {broken.cause}"
        else:
            # If the name itself is defined, the typo is earlier in the pointer.
            suggestion = "" if broken.name in defined else suggest_name(broken.name, defined)
            problem += suggestion or "; correct it, or import the document that defines it too"
        warnings.append((f"{broken.where}: {problem}", "broken-reference"))
    return limit_repeats(warnings)


def list_other_omissions(result: ImportResult, config: ConfigFile) -> list[LeftOut]:
    """Return what an import left out, except what `describe_broken_references` reports."""
    reported = {broken.where for broken in _list_mistakes(result, config)}
    return [item for item in result.left_out if item.reason != "dangling-ref" or item.where not in reported]


def _list_mistakes(result: ImportResult, config: ConfigFile) -> list[BrokenReference]:
    """Return the broken references, except those to types that pages link to elsewhere."""
    mistakes = []
    for broken in result.broken_references:
        is_kubernetes_type = broken.name.startswith(("io.k8s.api.", "io.k8s.apimachinery."))
        if not is_kubernetes_type and broken.name not in config.links:
            mistakes.append(broken)
    return mistakes
