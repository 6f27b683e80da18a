"""Give the translated title of an API the anchor that its original has on the same site.

Pages are generated without MkDocs' settings, so `# Прокат {#cafe-rental}` has the default slug of "Café rental". With
another `slugify`, links lead to `#café-rental`. On a home page that has the same title, they lead to `#cafe-rental_1`.
"""

from collections.abc import Mapping
from typing import Any

from lxml import etree
from markdown import Markdown

from apiglot.writers.markdown import attr, heading

_EXTENSIONS = ("attr_list", "fenced_code", "toc")


def keep_title_anchor(markdown: str, source_title: str, anchor: str, toc_options: Mapping[str, Any]) -> str:
    """Return a page in which the heading with `anchor` has the id that `toc` would give to `source_title`."""
    start, found, rest = markdown.rpartition(f" {attr(anchor)}\n")
    if not found:  # A home page can replace the API's title with its own.
        return markdown
    above, _, _ = start.rpartition("\n")
    converter = Markdown(extensions=_EXTENSIONS, extension_configs={"toc": toc_options})
    html = converter.convert(f"{above}\n\n{heading(source_title, 1)}")
    original_id = str(etree.HTML(html).xpath("string(/html/body/*[last()]/@id)"))
    # An unclosed HTML block hides the heading. A heading of the API's description can have the same explicit id.
    if not original_id or f"{{#{original_id}}}" in rest:
        return markdown
    return f"{start} {{#{original_id}}}\n{rest}"
