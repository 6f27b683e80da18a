"""The data that Apiglot lends to projects, and the functions that locate it.

    model/      standard parameters, common Kubernetes types, and the kinds that `explain` shows without a project
    locales/    the labels, the glossaries and the translations of that model; built-in/ has the other translations
    schemas/    the JSON Schemas of model files and of apiglot.yml, for editors
    templates/  only in a wheel. In a checkout, the one copy is at the top level

An edit here changes every project. `make docs` writes the schemas, and updates the catalogs.
CONTRIBUTING.md says how to edit the catalogs.
"""

from functools import cache
from pathlib import Path

PACKAGE_DIR = Path(__file__).parents[1]
"""The folder of all of Apiglot's code. Caches are keyed on its files."""


@cache
def bundled_path(*parts: str) -> Path:
    """Return the path of a built-in file or folder."""
    folder = PACKAGE_DIR / "bundled"
    if Path(*parts).is_relative_to("templates") and not (folder / "templates").is_dir():
        folder = PACKAGE_DIR.parents[1]
    return folder.joinpath(*parts)


def read_project_url(label: str) -> str:
    """Return a URL of `[project.urls]`, such as "Documentation", or "" if Apiglot has not been published."""
    from importlib.metadata import metadata  # noqa: PLC0415 - slow, and most commands do not need it

    for entry in metadata("apiglot").get_all("Project-URL") or ():
        name, _, url = entry.partition(",")
        if name == label:
            return str(url.strip())
    return ""


def is_built_in_template(name: str, content: bytes) -> bool:
    """Return whether a file in a project's templates folder equals the built-in one, and so changes nothing."""
    built_in = bundled_path("templates", name)
    return built_in.is_file() and built_in.read_bytes() == content


def is_built_in_theme(folder: str | Path | None) -> bool:
    """Return whether a theme's folder has exactly the built-in templates."""
    if not folder:
        return False
    return _read_templates(Path(folder)) == _read_templates(bundled_path("templates", "theme"))


def _read_templates(folder: Path) -> dict[Path, bytes]:
    files = (file for file in folder.rglob("*") if file.suffix in (".html", ".xml") and file.is_file())
    return {file.relative_to(folder): file.read_bytes() for file in files}
