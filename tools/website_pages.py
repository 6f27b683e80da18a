"""Work out the table of the pages that kubernetes.io has for each type."""

from collections import defaultdict

from apiglot import Output, Project
from apiglot.commands.publishing.exports.layouts import lay_out_export
from apiglot.document.website.owners import Owners

_OMITTED = frozenset(
    {
        "io.k8s.api.authentication.v1.BoundObjectReference",
        "io.k8s.api.authentication.v1.TokenRequest",
        "io.k8s.api.authentication.v1.TokenRequestSpec",
        "io.k8s.api.authentication.v1.TokenRequestStatus",
        "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray",
    }
)
"""The types that have a heading in Apiglot's export but not on the site. A test compares the table with its pages."""


def render_table(document: str) -> str:
    """Return the table for the OpenAPI document of a Kubernetes release."""
    project = Project.from_sources(document)
    export = lay_out_export(project, Output(format="hugo", folder=""))
    owners = Owners(project.api)
    rows: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
    for page in export.outline.pages:
        for section in getattr(page, "sections", ()):
            package, _, name = section.definition.rpartition(".")
            if owners.is_published(section.definition) and section.definition not in _OMITTED:
                rows[export.locations[page.src_uri].file.removesuffix(".md"), package].append(name)
    lines = [f"{page}\t{package}\t{' '.join(sorted(names))}\n" for (page, package), names in sorted(rows.items())]
    return "".join(["page\tpackage\ttypes\n", *lines])
