"""Install Apiglot as a user does, into an environment that does not know this repository."""

import os
import subprocess
import sys
import sysconfig
from pathlib import Path


def output(*command: str | Path, cwd: Path) -> str:
    """What a program prints; it knows neither this repository nor the environment of the tests."""
    clean = {
        name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "VIRTUAL_ENV", "PIP_"))
    }
    run = subprocess.run(command, cwd=cwd, env=clean, capture_output=True, text=True, check=False)
    assert 0 == run.returncode, f"{[*map(str, command)][:4]}\n{run.stdout}{run.stderr}"
    return run.stdout


def install(package: str | Path, folder: Path) -> Path:
    """Return the programs of a new environment with a package; only the dependencies are those of the tests.

    They come by a path in a .pth file. The file by which the tests' environment finds the repository is not read there.
    """
    output(sys.executable, "-m", "venv", "--without-pip", folder, cwd=folder.parent)
    programs = folder / "bin"
    packages = Path(
        output(programs / "python", "-c", "import sysconfig; print(sysconfig.get_path('purelib'))", cwd=folder).strip()
    )
    (packages / "dependencies.pth").write_text(sysconfig.get_path("purelib") + "\n", encoding="utf-8")
    pip = (programs / "python", "-m", "pip", "--disable-pip-version-check", "install", "--quiet", "--no-compile")
    # pip would take the tests' own Apiglot for an installed one.
    output(*pip, "--ignore-installed", "--no-deps", "--no-index", "--no-build-isolation", package, cwd=folder)
    return programs
