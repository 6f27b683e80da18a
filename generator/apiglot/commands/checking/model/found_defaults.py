"""Tell a changed source from the defaults `false` and `0` that only an import since model format 10 keeps."""

from collections.abc import Iterator

from msgspec.structs import replace

from apiglot.commands.importing.edit_guard import read_baseline
from apiglot.model.api import Api
from apiglot.model.import_gaps import ImportGaps, blank_zero_defaults
from apiglot.model.overlays.baseline import FILE as BASELINE_FILE
from apiglot.model.overlays.baseline import digest_attributes, flatten_model, parse_baseline
from apiglot.model.storage.files import index_files, split_into_files
from apiglot.workspace.state import ProjectState


def omit_import_marks(api: Api) -> Api:
    """Return a model without `keeps_zero_defaults`, which depends on the release that imported, not on the source."""
    return replace(api, sources=tuple(replace(source, keeps_zero_defaults=False) for source in api.sources))


def iter_files_with_found_defaults(project: ProjectState, imported: Api, baseline: bytes | None) -> Iterator[str]:
    """Yield the files of the model folder in which an import changes only the defaults that an earlier one dropped.

    Args:
        project: The project before the import.
        imported: The model after the import.
        baseline: The baseline file after the import.
    """
    sources = ImportGaps(project.imported).without_zero_defaults - ImportGaps(imported).without_zero_defaults
    if not sources:
        return
    old, new = (blank_zero_defaults(api, sources) for api in (project.imported, imported))
    old_files, new_files = split_into_files(old), split_into_files(new)
    for stem, path in index_files(project.model_texts).items():
        if stem in old_files and old_files[stem] == new_files.get(stem):
            yield path

    recorded, planned = read_baseline(project).digests, parse_baseline(baseline, where=BASELINE_FILE).digests
    changed = [location for location in {*recorded, *planned} if recorded.get(location) != planned.get(location)]
    old_entries, new_entries = flatten_model(old), flatten_model(new)
    for location in changed:
        entry = new_entries.get(location)
        if entry is None:
            return
        # An entry with a manual edit differs from the source's, so only its digests tell what the source said.
        if entry != old_entries.get(location) and digest_attributes(entry) != recorded.get(location):
            return
    yield BASELINE_FILE
