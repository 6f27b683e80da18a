"""Choose the pages of an export and their files. Kubernetes' own API gets those of kubernetes.io in Hugo."""

from apiglot.config import Output
from apiglot.document.nodes import Outline
from apiglot.document.structure.shared_parameters import omit_parameters_page
from apiglot.document.structure.shared_specs import complete_kind_pages, copy_shared_specs
from apiglot.document.website.names import is_built_in_kind
from apiglot.document.website.outline import build_website_outline
from apiglot.document.website.owners import Owners
from apiglot.indexes.navigation import build_navigation
from apiglot.record import Record
from apiglot.workspace.model_state import add_examples
from apiglot.workspace.state import ProjectState
from apiglot.writers.exports.export import FORMATS, INDEX_PAGES, Locations
from apiglot.writers.exports.website_layout import WebsiteLayout


class ExportLayout(Record, frozen=True, kw_only=True):
    """The part of an export that is the same in every language."""

    outline: Outline
    locations: Locations

    def list_indexes(self) -> list[str]:
        """Return the files that only introduce and list other pages."""
        indexes = (page.src_uri for page in self.outline.pages if isinstance(page, INDEX_PAGES))
        return [self.locations[src_uri].file for src_uri in indexes if src_uri in self.locations]


def lay_out_export(project: ProjectState, output: Output) -> ExportLayout:
    """Return the pages of an export and their files."""
    outline = omit_parameters_page(project.outline)
    api = project.visible.api
    follows_kubernetes_io = output.format == "hugo" and any(map(is_built_in_kind, api.resources))
    if not follows_kubernetes_io:
        is_one_file = output.format == "markdown" and output.by == "all"
        if not is_one_file:
            outline = copy_shared_specs(outline, api)
            if outline.is_compact:
                outline = complete_kind_pages(outline, api)
        locations = FORMATS[output.format].locate(outline, output.by, build_navigation(outline))
        return ExportLayout(outline=outline, locations=locations)
    # The English pages are made from the whole API, so hiding a kind must not move any type.
    owners = Owners(project.api)
    website = build_website_outline(
        add_examples(project, api),
        owners,
        project.config,
        api_with_hidden=project.unresolved,
        hidden=project.visible.hidden,
        subsets=project.visible.subsets,
        contexts=project.contexts,
    )
    layout = WebsiteLayout(api, owners, project.config)
    return ExportLayout(outline=website, locations=layout.locate(website, outline, build_navigation(website)))
