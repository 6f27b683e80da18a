"""The result of an import."""

from collections.abc import Mapping

from apiglot.errors import SourceError
from apiglot.model.api import Api
from apiglot.record import Record
from apiglot.sources.positions import Positions
from apiglot.sources.report import BrokenReference, LeftOut


class ImportResult(Record, frozen=True, kw_only=True):
    """An imported model, with its omissions and warnings."""

    api: Api
    whole: Api | None = None
    """The model before the selection, if selectors apply to it."""
    left_out: tuple[LeftOut, ...] = ()
    """Sorted by reason, thing and place."""
    broken_references: tuple[BrokenReference, ...] = ()
    """Sorted by place. `left_out` counts them too."""
    warning_summary: tuple[str, ...] = ()
    """Likely mistakes in the documents, one line each, with a count in place of most repetitions."""
    unplaced: tuple[str, ...] = ()
    """Kinds that no path serves, where the documents serve none at all; sorted."""
    unmatched: tuple[str, ...] = ()
    """The selectors that match no page."""
    skipped_files: Mapping[str, SourceError | None] = {}
    """The files that have an error or describe no API, by name. The latter have None."""
    positions: Positions | None = None
    """Where each part came from, if `ImportOptions.trace` is set."""
    alternative_keys: Mapping[str, tuple[str, ...]] = {}
    """Other readable keys for each parameter, by its key in `api`, for a project that has a namesake already."""
