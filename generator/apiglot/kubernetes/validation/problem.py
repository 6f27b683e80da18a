"""One result of validation."""

from apiglot.kubernetes.schema import Path
from apiglot.record import Record


class Problem(Record, frozen=True, kw_only=True):
    """A constraint that a value violates, or that could not be evaluated."""

    path: Path = ()
    keyword: str
    """The schema keyword, such as `maxLength` or `x-kubernetes-validations`."""
    message: str
    rule: str = ""
    """The CEL rule, pattern or format, if the keyword has one."""
    missing: tuple[str, ...] = ()
    """The required fields that the value lacks."""
    unchecked: bool = False
    """The constraint could not be evaluated, so the value may well be valid."""
    obstacle: str = ""
    """Why a CEL rule could not be evaluated, such as the function that Apiglot lacks."""
