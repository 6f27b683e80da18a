"""Whole sites of real documents, which several tests read: built once for a run."""

from pathlib import Path

from tests.security.fuzzing import ROUNDS
from tests.support.command_line import run_apiglot
from tests.support.shared_folders import Once
from tests.support.small_sources import use_full_layout

LOCALES = ("en", "uk", "ko") if ROUNDS == 1 else ("en", "uk", "ko", "xx")
WORKLOADS = ("--only=core/v1/Pod", "--only=core/v1/PodTemplate", "--only=apps/v1/Deployment")


def documents(data: Path, name: str) -> list[Path]:
    """What a site is made of."""
    if name in ("whole", "workloads"):
        return [data / "openapi/kubernetes-1.36-swagger.json"]
    return [path for path in sorted((data / "crds").glob("*.yaml")) if is_in_custom_site(path)]


def is_in_custom_site(crd: Path) -> bool:
    """Two real files have one kind in two stages, of which a project can hold one."""
    return "experimental" not in crd.stem


def built(once: Once, data: Path, name: str) -> Path:
    """A project with its site, in which nothing is translated.

    It has the `whole` of Kubernetes, only a few of its `workloads`, or `custom` resources.
    """
    selectors = WORKLOADS if name == "workloads" else ()

    def build(folder: Path) -> None:
        run_apiglot("init", folder / "project", "--locales", ",".join(LOCALES))
        use_full_layout(folder / "project")
        settings = folder / "project" / "apiglot.yml"
        # Nobody asks these sites for a schema.
        settings.write_text(settings.read_text(encoding="utf-8").replace("schemas: true", "schemas: false"))
        run_apiglot("--project", folder / "project", "import", *documents(data, name), *selectors)
        run_apiglot("--project", folder / "project", "update")
        assert "warning" not in run_apiglot("--project", folder / "project", "build", "--strict").stdout

    return once(name, build)[0] / "project"
