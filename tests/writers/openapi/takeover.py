"""Turn an imported document into a hand-written model, by the steps that the manual gives."""

from pathlib import Path

import msgspec
from apiglot.model.api import Api
from apiglot.model.storage.files import format_file, split_into_files
from apiglot.model.storage.yaml_reader import parse_yaml
from apiglot.model.storage.yaml_writer import dump_data
from apiglot.sources import InputFile, import_documents

from tests.support.small_sources import write

_IMPORT_RECORDS = ("name", "format", "left_out", "misplaced_keywords", "keeps_zero_defaults")


def import_file(path: Path) -> Api:
    """Return the model of one document."""
    return import_documents([InputFile(name=path.name, source="api", data=path.read_bytes(), path=path)]).api


def take_over(document: Path, project: Path) -> None:
    """Write a project whose model has all of a document, but no trace of its import."""
    files = split_into_files(import_file(document))
    data = {stem: parse_yaml(format_file(file, f"{stem}.yaml"), where=stem) for stem, file in files.items()}
    (source,) = data.pop("api")["sources"]
    for content in data.values():
        for part in (content, *content.get("operations", ())):
            part.pop("source", None)
    data["discovery"] |= {key: value for key, value in source.items() if key not in _IMPORT_RECORDS}
    texts = {f"model/{stem}.yaml": dump_data(msgspec.to_builtins(content)) for stem, content in data.items()}
    if not (project / "apiglot.yml").exists():
        texts["apiglot.yml"] = "locales: [en]\n"
    write(project, texts)
