"""The real documents: their imports, and the releases of Kubernetes among them."""

from functools import cache
from pathlib import Path

from apiglot.sources import ImportResult, InputFile, import_documents

from tests.support.data_folder import list_data, require_data


def document(relative: str) -> InputFile:
    """A document under the name of its source: `kubernetes` for openapi/kubernetes-1.36-swagger.json."""
    path = require_data(relative)
    return InputFile(name=path.name, source=path.stem.partition("-")[0], data=path.read_bytes())


def kubernetes_releases() -> dict[str, str]:
    """The path of each Kubernetes document in the data folder, by release and oldest first."""
    releases = {Path(name).name.split("-")[1]: name for name in list_data("*/kubernetes-1.*-swagger.json")}
    return dict(sorted(releases.items()))


def require_release(release: str) -> Path:
    """The document of a Kubernetes release, such as "1.36". Without it, the test is skipped."""
    return require_data(kubernetes_releases().get(release, f"kubernetes/kubernetes-{release}-swagger.json"))


@cache
def imported(relative: str) -> ImportResult:
    """What an import makes of a document alone; made once, for whichever tests ask."""
    return import_documents([document(relative)])
