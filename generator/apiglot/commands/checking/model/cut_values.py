"""Find the values that an unquoted `#` cuts short. In YAML, `description: See ticket #12.` is only "See ticket"."""

import re
from collections.abc import Iterator

from apiglot.commands.checking.model.written_files import WrittenFile
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.model.storage.files import OPERATION_SETS, DiscoveryFile, ParametersFile, index_files
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.workspace.state import ProjectState

_TEXT_KEYS = ("description", "summary", "title", "message", "pattern", "rule")
_DATA_KEYS = frozenset({"default", "enum", "example", "value"})
"""Below these keys, a `title` is a field of the API's own data."""
_SENTENCE_END = re.compile(r"""(?<!e\.g)(?<!i\.e)[.!?…。！？؟।][)\]"'”»」）*_]*$""")  # noqa: RUF001 - Chinese
"""The end of `A lamp.` and of `(See "Lamps.")`."""
_LOST_VALUE = re.compile(r"#[^\s#]")  # `#ff0000`, but not `# none`
_LAST_ARTICLE = re.compile(r"\b(?:[Tt]he|an?)$")  # The start of `The # API calls`, but not `Plan A`


def check_cut_values(project: ProjectState, files: list[WrittenFile]) -> Iterator[Finding]:
    """Report the cut values in hand-written files and overlays. An import quotes the values that it writes."""
    only_imported = (ParametersFile(parameters=()), DiscoveryFile(operations=()))
    texts = {file.where: file.text for file in files if file.content not in only_imported}
    texts |= {overlay.where: overlay.text for overlay in project.overlays}
    for stem, path in index_files(project.model_texts).items():
        if stem in ("api", OPERATION_SETS):
            texts[f"{project.config.paths.model}/{path}"] = project.model_texts[path]

    for where, text in texts.items():
        for line, keys, value, comment in YamlLines(text).iter_commented_values():
            if _is_cut(keys, value, comment):
                advice = "put the whole value in quotes, or two spaces before a real comment"
                yield create_finding(
                    "model-invalid", where, f"YAML drops {comment!r} as a comment; {advice}", line=line
                )


def _is_cut(keys: list[str], value: str, comment: str) -> bool:
    """Return True for `default: #fff` and `title: The # sign`, but not for `default: 1 # watts` or a whole sentence."""
    if not value:
        return bool(_LOST_VALUE.match(comment))
    # `texts` and `examples` are the sections of an overlay.
    is_data = keys[0] == "examples" or not _DATA_KEYS.isdisjoint(keys)
    is_text = keys[0] == "texts" or (keys[-1] in _TEXT_KEYS and not is_data)
    if keys[-1] == "rule":  # In CEL, `#` can only be part of a string, which the cut leaves open.
        return is_text and any(value.count(quote) % 2 for quote in "'\"")
    if keys[-1] == "pattern":
        return is_text and not value.endswith("$") and not _SENTENCE_END.search(value)
    # A title needs no full stop. `# Ask Ann` starts a new thought, but `# of items` goes on.
    is_remark = comment.startswith("# ") and comment[2:3].isupper() and not _LAST_ARTICLE.search(value)
    return is_text and not is_remark and not _SENTENCE_END.search(value)
