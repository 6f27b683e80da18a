"""The installations and projects that the benchmark measures. Each is created when a row first needs it."""

import shutil
import sys
import tarfile
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from tempfile import mkdtemp

from tools.bench.measure import BenchError, Run, count_instructions, measure_peak_memory, run

REPOSITORY = Path(__file__).parents[2]
PREVIOUS = "d5da96a7f"
"""The commit of the release that the benchmark compares with."""
PREVIOUS_VERSION = "0.25.0"
PEERS = ("mkdocs-crd-viewer==0.2.2", "mkdocs-static-i18n==1.3.1")
LOCALES = ("en", "uk", "ko")
_SAMPLE_PROJECT = ("apiglot.yml", "docs", "locales", "mkdocs*.yml", "model", "templates")


@dataclass(frozen=True)
class BenchProject:
    """A directory, and the program that runs in it."""

    root: Path
    program: tuple[str, ...]
    log: Path

    def run(self, *arguments: object, exit_code: int = 0) -> Run:
        """Run the program and time it. Any other exit code raises a `BenchError`."""
        return run((*self.program, *map(str, arguments)), self.root, self.log, exit_code=exit_code)

    def count_instructions(self, *arguments: object) -> int:
        """Run the program under Valgrind, and return the instructions of all its processes."""
        return count_instructions((*self.program, *map(str, arguments)), self.root, self.log)

    def measure_peak_memory(self, *arguments: object) -> int:
        """Run the program, and return the peak bytes of all its processes together."""
        return measure_peak_memory((*self.program, *map(str, arguments)), self.root, self.log)

    def measure_files(self) -> int:
        """Return the bytes of all files in the directory."""
        return sum(path.stat().st_size for path in self.root.rglob("*") if path.is_file())

    def remove_build(self) -> None:
        """Delete the site and every cache."""
        for name in ("site", ".apiglot"):
            shutil.rmtree(self.root / name, ignore_errors=True)


@dataclass
class Workspace:
    """The temporary directory of one benchmark run."""

    folder: Path
    data: Path
    log: Path

    def new_project(self, program: tuple[str, ...]) -> BenchProject:
        """Return an empty project."""
        return BenchProject(Path(mkdtemp(dir=self.folder)), program, self.log)

    @cached_property
    def user_install(self) -> Path:
        """The `bin` folder of an environment with Apiglot's wheel, the peers, and their newest dependencies."""
        return self._install("user", (str(REPOSITORY), *PEERS, "mkdocs-macros-plugin"))

    @cached_property
    def apiglot(self) -> tuple[str, ...]:
        """The command that runs that installation."""
        return self._isolate(self.user_install)

    def install_redocly(self, version: str) -> tuple[str, ...]:
        """Return the command that runs a version of the Redocly CLI, without its telemetry and update check."""
        if not shutil.which("npm"):
            raise BenchError("npm is missing; install Node.js to compare with the Redocly CLI")
        prefix, package = self.folder / f"redocly-{version}", f"@redocly/cli@{version}"
        run(("npm", "install", "--prefix", str(prefix), "--no-audit", "--no-fund", package), self.folder, self.log)
        settings = ("REDOCLY_TELEMETRY=off", "REDOCLY_SUPPRESS_UPDATE_NOTICE=true")
        return ("env", *settings, str(prefix / "node_modules/.bin/redocly"))

    @cached_property
    def whole_api(self) -> BenchProject:
        """Kubernetes 1.36, with the built-in translations and the current code."""
        return self._import_kubernetes(self.apiglot)

    @cached_property
    def whole_api_previous(self) -> BenchProject:
        """`whole_api` with the previous release."""
        return self._import_kubernetes(self.apiglot_previous)

    @cached_property
    def apiglot_previous(self) -> tuple[str, ...]:
        """The command that runs the previous release."""
        return self._isolate(self._install("previous", (str(self.previous_checkout),)))

    @cached_property
    def on_next_python(self) -> tuple[tuple[str, ...], ...]:
        """The commands that run the current code and the previous release on Python 3.15."""
        packages = {"next": REPOSITORY, "next-previous": self.previous_checkout}
        return tuple(self._isolate(self._install(name, (str(path),), "python3.15")) for name, path in packages.items())

    @cached_property
    def previous_checkout(self) -> Path:
        """A clone of this repository at the previous release."""
        return self.check_out(PREVIOUS)

    @cached_property
    def github_api(self) -> Path:
        """The OpenAPI document of GitHub's REST API."""
        return self._download_from_npm("@octokit/openapi@24.0.0", "generated/api.github.com.json")

    @cached_property
    def redoc(self) -> Path:
        """The script of Redoc 3."""
        return self._download_from_npm("redoc@3.0.1", "bundles/redoc.standalone.js")

    def _download_from_npm(self, package: str, name: str) -> Path:
        if not shutil.which("npm"):
            raise BenchError(f"npm is missing; install Node.js to download {package}")
        folder = Path(mkdtemp(dir=self.folder))
        run(("npm", "pack", package), folder, self.log)
        with tarfile.open(next(folder.glob("*.tgz"))) as archive:
            content = archive.extractfile(f"package/{name}")
            assert content is not None
            (folder / Path(name).name).write_bytes(content.read())
        return folder / Path(name).name

    def check_out(self, commit: str) -> Path:
        """Return a new clone of this repository at a commit."""
        clone = mkdtemp(dir=self.folder)
        run(("git", "clone", "--quiet", "--no-checkout", str(REPOSITORY), clone), self.folder, self.log)
        run(("git", "checkout", "--quiet", "--detach", commit), Path(clone), self.log)
        return Path(clone)

    def _isolate(self, scripts: Path) -> tuple[str, ...]:
        """Return the command of an installation, with a temporary folder of its own for its compiled templates."""
        return ("env", f"TMPDIR={mkdtemp(dir=self.folder)}", str(scripts / "apiglot"))

    def _install(self, name: str, requirements: tuple[str, ...], python: str = sys.executable) -> Path:
        scripts = self.folder / name / "bin"
        run((python, "-m", "venv", name), self.folder, self.log)
        run((str(scripts / "pip"), "install", *requirements), self.folder, self.log)
        return scripts

    def start_kubernetes_project(self, program: tuple[str, ...]) -> BenchProject:
        """Return a new project in three languages, with the full layout."""
        project = self.new_project(program)
        project.run("init", ".", "--locales", ",".join(LOCALES), "--title", "Bench")
        settings = project.root / "apiglot.yml"
        settings.write_text(settings.read_text("utf-8").replace("layout: compact", "layout: full"), "utf-8")
        return project

    def _import_kubernetes(self, program: tuple[str, ...]) -> BenchProject:
        project = self.start_kubernetes_project(program)
        project.run("import", self.data / "openapi/kubernetes-1.36-swagger.json")
        project.run("update")
        project.run("generate")
        return project


def copy_repository(root: Path, checkout: Path = REPOSITORY) -> None:
    """Copy the project of this repository's site into an empty or new folder."""
    root.mkdir(exist_ok=True)
    for path in sorted(path for name in _SAMPLE_PROJECT for path in checkout.glob(name)):
        if path.is_dir():
            shutil.copytree(path, root / path.name)
        else:
            shutil.copy(path, root)
