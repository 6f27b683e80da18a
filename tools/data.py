"""Download the test data that tools/data.toml lists. `make data` runs this.

It needs only the standard library, so it runs before any environment exists. A file gets its name only after its
checksum has matched, and the next run fetches only the files that are missing.
"""
# ruff: noqa: T201 - click is not installed yet

import argparse
import hashlib
import http.client
import os
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Sequence
from http import HTTPStatus
from pathlib import Path
from urllib.parse import quote

from tools.data_manifest import MANIFEST, DataError, DataFile, is_data_name, read_manifest

FOLDER = Path(__file__).parent.parent / "build/data"
RECORD = ".downloaded"
"""The file in the data folder that lists the names that this tool may replace or remove."""

_SERVER = "https://raw.githubusercontent.com"
_PARTIAL = ".partial-"
_TIMEOUT = 60
_WAITS = (1, 5, 15, 30, 60, 120, 180, 180)
"""The seconds before each further attempt. GitHub limits anonymous downloads, often without saying for how long."""
_GONE = (HTTPStatus.NOT_FOUND, HTTPStatus.GONE, HTTPStatus.UNAVAILABLE_FOR_LEGAL_REASONS)
_INTERRUPTED = 130


class ServerError(DataError):
    """The server is unreachable or refuses to serve, so the other files would fail too."""


class GoneError(DataError):
    """The server does not have the file."""


def download_all(files: Sequence[DataFile], folder: Path, server: str) -> list[DataError]:
    """Make the folder match the manifest, and return a failure for each needed file that could not be had.

    Raises:
        ServerError: The server gave no answer in several attempts.
    """
    folder.mkdir(parents=True, exist_ok=True)
    owned = _remove_unlisted(folder, {file.name for file in files})
    missing = [file for file in files if not _is_current(file, folder)]
    print(f"{len(files) - len(missing)} of {len(files)} files are up to date in {folder}.", flush=True)

    # The record is written first, so that it also covers the files of an interrupted run.
    owned |= {file.name for file in missing if not (folder / file.name).exists()}
    _write_whole(folder, RECORD, "".join(f"{name}\n" for name in sorted(owned)).encode())

    failures = []
    gone_commits: set[str] = set()
    for number, file in enumerate(missing, start=1):
        if file.optional and file.commit in gone_commits:
            continue
        print(f"[{number}/{len(missing)}] {file.name}", flush=True)
        if file.name not in owned:
            failures.append(DataError(f"{folder / file.name}: is not a download and has other content; move it away"))
            continue
        try:
            _write_whole(folder, file.name, _fetch_verified(file, server))
        except ServerError:
            raise
        except DataError as error:
            if file.optional and isinstance(error, GoneError):
                gone_commits.add(file.commit)
                print(f"{file.repository} no longer has {file.path}; the tests of this source will be skipped.")
            else:
                failures.append(error)
    return failures


def _remove_unlisted(folder: Path, listed: set[str]) -> set[str]:
    """Remove the downloads that left the manifest, which tests would still find. Return the names of the others."""
    for leftover in folder.glob(f"{_PARTIAL}*"):
        leftover.unlink()
    record = folder / RECORD
    try:
        lines = record.read_text(encoding="utf-8").splitlines() if record.exists() else []
    except UnicodeDecodeError:
        raise DataError(f"{record}: is not UTF-8; delete it and run `make data` again") from None
    recorded = set(filter(is_data_name, lines))
    for name in recorded - listed:
        _locate(folder, name).unlink(missing_ok=True)
    return recorded & listed


def _locate(folder: Path, name: str) -> Path:
    path = folder / name
    if not path.resolve().is_relative_to(folder.resolve()):
        raise DataError(f"{path}: a symbolic link leads out of the data folder; remove the link")
    return path


def _is_current(file: DataFile, folder: Path) -> bool:
    path = folder / file.name
    return path.is_file() and hashlib.sha256(path.read_bytes()).hexdigest() == file.sha256


def _fetch_verified(file: DataFile, server: str) -> bytes:
    url = f"{server.rstrip('/')}/{file.repository}/{file.commit}/{quote(file.path)}"
    content = _fetch(url)
    checksum = hashlib.sha256(content).hexdigest()
    if checksum != file.sha256:
        raise DataError(f"{url}: its SHA-256 is {checksum}, not {file.sha256}; check its entry in the manifest")
    return content


def _fetch(url: str) -> bytes:
    """Return the body of a URL. A broken connection, a rate limit or a fault of the server is tried again."""
    for usual_wait in (*_WAITS, None):
        retry_after = ""
        try:
            with urllib.request.urlopen(url, timeout=_TIMEOUT) as response:  # noqa: S310 - `main` checks the scheme
                return bytes(response.read())
        except urllib.error.HTTPError as error:
            error.close()
            if error.code in _GONE:
                raise GoneError(f"{url}: not found; check its repository, commit and path in the manifest") from None
            reason = f"HTTP {error.code}"
            retry_after = error.headers.get("Retry-After", "")
        except (OSError, http.client.HTTPException) as error:
            reason = str(getattr(error, "reason", error))
        if usual_wait is not None:
            wait = min(int(retry_after), max(_WAITS)) if retry_after.isdecimal() else usual_wait
            print(f"{reason}; trying again in {wait} s", flush=True)
            time.sleep(wait)
    raise ServerError(f"{url}: {reason}; run `make data` again to resume")


def _write_whole(folder: Path, name: str, content: bytes) -> None:
    path = _locate(folder, name)
    path.parent.mkdir(parents=True, exist_ok=True)
    partial = folder / f"{_PARTIAL}{os.getpid()}"
    try:
        partial.write_bytes(content)
        partial.replace(path)
    finally:
        partial.unlink(missing_ok=True)


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the download, and return the exit code."""
    parser = argparse.ArgumentParser(prog="make data", description="Download the test data.")
    parser.add_argument("--folder", type=Path, default=FOLDER, help="default: build/data")
    parser.add_argument("--manifest", type=Path, default=MANIFEST, help="default: tools/data.toml")
    parser.add_argument("--server", default=_SERVER, help="a mirror that serves OWNER/NAME/COMMIT/PATH")
    options = parser.parse_args(arguments)
    if not options.server.startswith(("http://", "https://")):
        parser.error("--server must start with http:// or https://")

    try:
        failures = download_all(read_manifest(options.manifest), options.folder, options.server)
    except DataError as error:
        failures = [error]
    except OSError as error:
        failures = [DataError(f"{error.filename or options.folder}: {error.strerror}")]
    except KeyboardInterrupt:
        print("Interrupted. Run `make data` again to resume.", file=sys.stderr)
        return _INTERRUPTED
    for failure in failures:
        print(failure, file=sys.stderr)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
