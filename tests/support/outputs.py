"""All of Apiglot's outputs, each with what a test needs to produce it.

A test of a promise about every output, such as escaping or ownership, loops over `OUTPUTS`. `test_outputs.py` fails if
an export format or a writer is missing here.
"""

from collections.abc import Mapping
from contextlib import chdir
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Literal

import yaml
from apiglot.cli import main
from click.testing import CliRunner, Result

from tests.support.small_sources import write

Syntax = Literal["html", "python-markdown", "commonmark", "json", "source"]


@dataclass(frozen=True, kw_only=True)
class Output:
    """One kind of files that Apiglot writes from a model and its translations. Paths are relative to the project."""

    name: str
    writer: str
    """Its `ownership.Writer`."""
    command: str
    """The arguments of `apiglot` that write it, in the project's folder."""
    path: str
    """Its folder or file. `{locale}` stands for a language code."""
    syntax: Syntax
    """How its consumer reads the files."""
    format: str = ""
    """For an export, its format."""
    by: str = "kind"
    inputs: Mapping[str, str] = field(default_factory=dict)
    """The files that the project needs for it."""
    has_descriptions: bool = True
    """Whether it shows translated descriptions."""

    def __str__(self) -> str:
        return self.name

    @property
    def setting(self) -> dict[str, Any]:
        """For an export, the entry of `outputs` that makes a plain `apiglot generate` write it."""
        return {"format": self.format, "folder": self.path, "by": self.by} if self.format else {}

    def prepare(self, project: Path) -> None:
        """Add the files that the output needs to a project."""
        write(project, self.inputs)

    def configure(self, project: Path) -> None:
        """Add an export to the project's `outputs`, so that `generate`, `import --update` and `check` cover it."""
        path = project / "apiglot.yml"
        settings = yaml.safe_load(path.read_text(encoding="utf-8"))
        settings["outputs"] = [*settings.get("outputs", ()), self.setting]
        path.write_text(yaml.safe_dump(settings, allow_unicode=True, sort_keys=False), encoding="utf-8")

    def run(self, project: Path) -> Result:
        """Run the command in a prepared project, whatever its exit code."""
        with chdir(project):
            return CliRunner().invoke(main, self.command.split(), catch_exceptions=False)

    def produce(self, project: Path) -> None:
        """Write the output of a project that has a site and one source, with `uk` among its locales."""
        self.prepare(project)
        result = self.run(project)
        assert result.exit_code == 0, result.output

    def list_files(self, project: Path, locale: str) -> list[Path]:
        """Return the files at the output's path, without hidden ones such as the file list."""
        path = project / self.path.format(locale=locale)
        found = [path] if path.is_file() else sorted(path.rglob("*"))
        return [file for file in found if file.is_file() and "/." not in file.as_posix().removeprefix(path.as_posix())]


def _export(name: str, form: str, path: str, by: str = "kind") -> Output:
    is_source = form == "source"
    return Output(
        name=name,
        writer="source" if is_source else "export",
        command=f"generate --format {form} --output {path}" + ("" if by == "kind" else f" --by {by}"),
        path=path,
        syntax="source" if is_source else "commonmark",
        format=form,
        by=by,
    )


_HOST = "site_name: Host\nmarkdown_extensions: [{apiglot.guest: {project: .., locale: uk}}]\n"
_ADOPTED = "format: 1\npages: {old/api.md: {top: index}}\n"

OUTPUTS = (
    Output(name="site", writer="site", command="build", path="site/{locale}", syntax="html"),
    Output(name="pages", writer="pages", command="generate", path="docs/{locale}/reference", syntax="python-markdown"),
    Output(
        name="progress",
        writer="progress",
        command="build",
        path=".apiglot/progress",
        syntax="json",
        has_descriptions=False,
    ),
    _export("markdown", "markdown", "out/markdown/{locale}"),
    _export("markdown-by-group", "markdown", "out/groups/{locale}", by="group"),
    _export("markdown-single-file", "markdown", "out/single/{locale}", by="all"),
    replace(_export("markdown-named-file", "markdown", "out/api.{locale}.md", by="all"), writer="single-file"),
    _export("hugo", "hugo", "out/hugo/{locale}"),
    _export("source-folder", "source", "out/source/{locale}"),
    _export("source-file", "source", "out/api.{locale}.yaml"),
    Output(name="schemas", writer="schemas", command="schemas out/schemas", path="out/schemas/{locale}", syntax="json"),
    Output(
        name="stubs",
        writer="stubs",
        command="stubs --config-file host/mkdocs.yml",
        path="host/docs/reference",
        syntax="python-markdown",
        inputs={"host/mkdocs.yml": _HOST, "host/docs/index.md": "# Host\n"},
        has_descriptions=False,
    ),
    Output(
        name="forwarding",
        writer="forwarding",
        command="generate --format markdown --locale uk --output old-site/docs/api",
        path="old-site/docs/old",
        syntax="commonmark",
        inputs={
            "model/overlay/adopted.yaml": _ADOPTED,
            "old-site/mkdocs.yml": "site_name: Old\n",
            "old-site/docs/index.md": "# Old\n",
        },
        has_descriptions=False,
    ),
)
EXPORTS = tuple(output for output in OUTPUTS if output.format)
WRITTEN_OPENAPI = (
    _export("openapi-folder", "source", "out/openapi/{locale}"),
    _export("openapi-yaml", "source", "out/openapi.{locale}.yaml"),
    _export("openapi-json", "source", "out/openapi.{locale}.json"),
    Output(name="openapi-download", writer="site", command="build", path="site/{locale}/openapi.json", syntax="source"),
)
"""The OpenAPI document of a hand-written REST API. Unlike `OUTPUTS`, these need a project with such an API."""
