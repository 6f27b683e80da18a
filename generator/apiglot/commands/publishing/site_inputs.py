"""Write the pages and the statistics that MkDocs reads, for `build` and `prepare_site`."""

from collections.abc import Callable

from apiglot.commands.publishing.cache.site_data import GeneratedSite
from apiglot.commands.publishing.missing_cel import keep_committed_examples
from apiglot.files.ownership.last_written import ReplacedEdit
from apiglot.files.plan import Plan
from apiglot.files.writing import apply_plan
from apiglot.workspace.state import ProjectState


def write_site_inputs(
    project: ProjectState, generated: GeneratedSite, locales: tuple[str, ...], scaffold_locales: Callable[[], None]
) -> tuple[Plan, list[ReplacedEdit]]:
    """Return the changes to the pages, and the manual edits that they replaced. The caller holds the lock.

    Args:
        project: The project.
        generated: Its pages and statistics, which a build goes on to use.
        locales: The locales whose pages to write.
        scaffold_locales: Creates the first files of new locales. It runs only if everything could be planned.
    """
    pages = keep_committed_examples(project, generated.plan_pages(locales))
    statistics = generated.plan_statistics()
    scaffold_locales()
    edits = apply_plan(pages, project.root, project.config.paths.docs)
    apply_plan(statistics, project.root)
    return pages, edits
