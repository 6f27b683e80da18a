"""Keep mkdocstrings from taking a line of a description, such as `::: warning`, for a module to document.

That plugin works during the conversion, when plugin_markdown.py has removed its mask and the partials are included.
"""

import re
from collections.abc import Callable
from pathlib import Path

from markdown import Extension, Markdown
from markdown.preprocessors import Preprocessor
from mkdocs.config.defaults import MkDocsConfig

from apiglot.site.coverage import find_template_folders

_DIRECTIVE = re.compile(r"^((?:[\s>*+#\d.-]|: )*):::")
"""`::: warning`, also in a list item, quotation, heading or definition."""
_AFTER_CODE_FENCES = 24


def needs_directive_escaping(config: MkDocsConfig, project: Path) -> bool:
    """Return whether a site has mkdocstrings, and none of its templates writes a directive on purpose."""
    if "mkdocstrings" not in config.plugins:
        return False
    templates = (path for folder in find_template_folders(project) for path in folder.rglob("*.j2"))
    texts = (path.read_text(encoding="utf-8", errors="replace") for path in templates)
    return not any(_DIRECTIVE.match(line) for text in texts for line in text.splitlines())


class DirectiveEscaping(Extension, Preprocessor):
    """Escapes the directives in the generated lines of the next page that is converted."""

    is_generated: Callable[[str], bool] | None = None

    def extendMarkdown(self, md: Markdown) -> None:  # noqa: N802 - Python-Markdown's name
        """Register the preprocessor."""
        md.preprocessors.register(self, "apiglot-escaped-directives", _AFTER_CODE_FENCES)

    def run(self, lines: list[str]) -> list[str]:
        """Escape one page. Docstrings and a blog's excerpts, which have the same extensions, are left alone."""
        is_generated, self.is_generated = self.is_generated, None
        if is_generated is None:
            return lines
        return [_DIRECTIVE.sub(r"\1&#58;::", line) if is_generated(line) else line for line in lines]
