"""`md.attr` and `md.heading`, which workers use for the translation status page without loading the localizer."""

from apiglot.writers import markdown
from apiglot.writers.template_i18n import unescaped


def format_attributes(anchor: str = "", *classes: str, **values: str) -> str:
    """Format an attribute list. `data_x` names the attribute `data-x`, and empty values are left out."""
    return markdown.attr(anchor, classes, **{name.replace("_", "-"): value for name, value in values.items()})


def format_heading(text: str, level: int, anchor: str = "", under: str = "") -> str:
    """Format a heading. `under` is the anchor of its parent in the table of contents."""
    return markdown.heading(unescaped(text), level, anchor, under)
