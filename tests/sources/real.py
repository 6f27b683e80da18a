"""The real documents: their imports, and the releases of Kubernetes among them."""

from functools import cache
from pathlib import Path

from apiglot.sources import ImportResult, InputFile, import_documents

from tests.support.data_folder import require_data
from tools.data_manifest import read_manifest


def document(relative: str) -> InputFile:
    """A document under the name of its source: `kubernetes` for openapi/kubernetes-1.36-swagger.json."""
    path = require_data(relative)
    return InputFile(name=path.name, source=path.stem.partition("-")[0], data=path.read_bytes())


def kubernetes_releases() -> dict[str, str]:
    """The name of each Kubernetes document in tools/data.toml, by release and oldest first."""
    names = [file.name for file in read_manifest() if Path(file.name).match("kubernetes-1.*-swagger.json")]
    releases = {Path(name).name.split("-")[1]: name for name in names}
    return dict(sorted(releases.items()))


def require_release(release: str) -> Path:
    """The document of a Kubernetes release, such as "1.36". Without it, the test is skipped."""
    return require_data(kubernetes_releases()[release])


@cache
def imported(relative: str) -> ImportResult:
    """What an import makes of a document alone; made once, for whichever tests ask."""
    return import_documents([document(relative)])
