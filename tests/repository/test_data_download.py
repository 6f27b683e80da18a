"""`make data`, against a local server that stands in for GitHub."""

import hashlib
import os
import signal
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import unquote

import pytest

from tests.support.data_folder import find_missing_downloads, require_data
from tools.data import RECORD, main
from tools.data_manifest import read_manifest

COMMIT = "c0ffee" + "0" * 34
FILES = {"crds/kettle.yaml": b"kind: Kettle\n", "rest/menu_{id} #1.yaml": "title: Меню\r\n".encode()}
KETTLE, MENU = FILES


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        name = unquote(self.path).removeprefix(f"/acme/api/{COMMIT}/upstream/")
        self.server.requested.append(name)
        faults = self.server.faults.get(name)
        fault = faults.pop(0) if faults else None
        content = self.server.files.get(name)
        self.send_response(404 if content is None else 429 if fault in {"busy", "throttled"} else 200)
        if fault != "throttled":
            self.send_header("Retry-After", "0")
        self.send_header("Content-Length", str(len(content or b"")))
        self.end_headers()
        self.wfile.write(content[:3] if fault else content or b"")
        if fault == "stall":
            self.server.stalled.set()
            self.server.released.wait(30)

    def log_message(self, *_):
        pass


class Upstream(ThreadingHTTPServer):
    """A repository, its manifest, and the folder to download into."""

    def __init__(self, base: Path):
        super().__init__(("127.0.0.1", 0), Handler)
        self.files, self.faults, self.requested = dict(FILES), {}, []
        self.stalled, self.released = threading.Event(), threading.Event()
        self.folder, self.manifest = base / "data", base / "data.toml"
        url = f"http://127.0.0.1:{self.server_port}"
        self.arguments = ["--server", url, "--folder", str(self.folder), "--manifest", str(self.manifest)]
        self.write_manifest()

    def write_manifest(self, *keys):
        lines = ["[[source]]", 'repository = "acme/api"', f'commit = "{COMMIT}"', *keys, "files = ["]
        for name, content in self.files.items():
            checksum = hashlib.sha256(content).hexdigest()
            lines.append(f"{{ name = '{name}', path = 'upstream/{name}', sha256 = '{checksum}' }},")
        self.manifest.write_text("\n".join([*lines, "]"]), encoding="utf-8")

    def download(self) -> int:
        self.requested.clear()
        return main(self.arguments)

    def read_folder(self) -> dict[str, bytes]:
        paths = [path for path in self.folder.rglob("*") if path.is_file() and path.name != RECORD]
        return {path.relative_to(self.folder).as_posix(): path.read_bytes() for path in paths}


@pytest.fixture
def upstream(tmp_path, monkeypatch):
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    with Upstream(tmp_path) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.released.set()
        server.shutdown()


def test_files_arrive_unchanged_and_only_once(upstream):
    assert upstream.download() == 0
    assert upstream.read_folder() == FILES

    assert upstream.download() == 0
    assert upstream.requested == []


@pytest.mark.parametrize(("content", "message"), [(b"kind: Other\n", "its SHA-256 is"), (None, "not found")])
def test_a_wrong_or_missing_file_is_reported_and_the_others_arrive(upstream, capsys, content, message):
    upstream.files[KETTLE] = content

    assert upstream.download() == 1

    (line,) = capsys.readouterr().err.splitlines()
    assert f"{KETTLE}: {message}" in line
    assert upstream.read_folder() == {MENU: FILES[MENU]}


@pytest.mark.parametrize("fault", ["cut", "busy"])
def test_a_passing_fault_is_tried_again(upstream, fault):
    upstream.faults[KETTLE] = [fault]

    assert upstream.download() == 0
    assert upstream.read_folder() == FILES


def test_a_rate_limit_without_a_stated_end_is_waited_out_for_minutes(upstream, monkeypatch):
    waits = []
    monkeypatch.setattr("time.sleep", waits.append)
    upstream.faults[KETTLE] = ["throttled"] * 8

    assert upstream.download() == 0
    assert upstream.read_folder() == FILES
    assert waits == sorted(waits)
    assert sum(waits) > 5 * 60


def test_an_optional_source_may_disappear(upstream, capsys):
    upstream.write_manifest("optional = true")
    upstream.files = {}

    assert upstream.download() == 0
    assert upstream.requested == [KETTLE]
    assert "will be skipped" in capsys.readouterr().out
    assert find_missing_downloads(upstream.folder, upstream.manifest) == []
    assert find_missing_downloads(upstream.folder, upstream.manifest, optional=True) == [KETTLE, MENU]


def test_an_optional_file_with_other_content_still_fails(upstream):
    upstream.write_manifest("optional = true")
    upstream.files[KETTLE] = b"kind: Other\n"

    assert upstream.download() == 1


def test_a_server_that_keeps_refusing_ends_the_run(upstream, capsys):
    upstream.faults[KETTLE] = ["busy"] * 20

    assert upstream.download() == 1
    assert "HTTP 429; run `make data` again" in capsys.readouterr().err
    assert MENU not in upstream.requested


@pytest.mark.slow
@pytest.mark.parametrize(("stop", "status"), [(signal.SIGINT, 130), (signal.SIGTERM, -signal.SIGTERM)])
def test_an_interrupted_run_leaves_whole_files_and_resumes(upstream, root, stop, status):
    upstream.faults[MENU] = ["stall"]
    command = [sys.executable, "-S", "-m", "tools.data", *upstream.arguments]
    with subprocess.Popen(command, cwd=root, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        assert upstream.stalled.wait(30)
        process.send_signal(stop)
        assert b"Traceback" not in process.communicate()[1]

    assert process.returncode == status
    assert upstream.read_folder() == {KETTLE: FILES[KETTLE]}
    assert find_missing_downloads(upstream.folder, upstream.manifest) == [MENU]
    assert upstream.download() == 0
    assert upstream.requested == [MENU]
    assert find_missing_downloads(upstream.folder, upstream.manifest) == []


def test_a_new_manifest_replaces_and_removes_only_downloads(upstream):
    upstream.download()
    (upstream.folder / "crds/mine.yaml").write_bytes(b"mine")
    upstream.files = {KETTLE: b"kind: Kettle\nversion: 2\n"}
    upstream.write_manifest()

    assert upstream.download() == 0
    assert upstream.read_folder() == {**upstream.files, "crds/mine.yaml": b"mine"}


def test_a_file_that_was_not_downloaded_is_never_replaced(upstream, capsys):
    (upstream.folder / "crds").mkdir(parents=True)
    (upstream.folder / KETTLE).write_bytes(b"mine")

    assert (upstream.download(), upstream.download()) == (1, 1)
    assert "move it away" in capsys.readouterr().err
    assert upstream.read_folder() == {**FILES, KETTLE: b"mine"}


def test_a_record_that_is_not_utf8_is_reported_and_nothing_is_removed(upstream, capsys):
    upstream.download()
    (upstream.folder / RECORD).write_text(KETTLE, encoding="utf-16")

    assert upstream.download() == 1
    assert capsys.readouterr().err == f"{upstream.folder / RECORD}: is not UTF-8; delete it and run `make data` again\n"
    assert upstream.read_folder() == FILES

    (upstream.folder / RECORD).unlink()
    assert upstream.download() == 0


@pytest.mark.parametrize("name", ["../outside", "crds/../../outside", "{base}/outside", r"..\outside", RECORD])
def test_a_name_outside_the_folder_is_refused(upstream, tmp_path, capsys, name):
    upstream.files[name.format(base=tmp_path)] = b"text"
    upstream.write_manifest()

    assert upstream.download() == 1
    assert "must be a relative path" in capsys.readouterr().err
    assert list(tmp_path.iterdir()) == [upstream.manifest]


def test_a_link_out_of_the_folder_is_not_followed(upstream, tmp_path, capsys):
    outside = tmp_path / "outside"
    outside.mkdir()
    upstream.folder.mkdir()
    (upstream.folder / "crds").symlink_to(outside)

    assert upstream.download() == 1
    assert "symbolic link" in capsys.readouterr().err
    assert list(outside.iterdir()) == []


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (COMMIT, "main", "must be a full commit hash"),
        ("sha256 =", "md5 =", "must be the output of sha256sum"),
        (f"name = '{MENU}'", f"name = '{KETTLE}'", "is listed twice"),
        ("files = [", "paths = [", "expected [[source]] tables"),
        ("files = [", "files [", "at line 4"),
    ],
)
def test_a_malformed_manifest_gets_one_line(upstream, capsys, old, new, message):
    upstream.manifest.write_text(upstream.manifest.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")

    assert upstream.download() == 1

    (line,) = capsys.readouterr().err.splitlines()
    assert line.startswith(f"{upstream.manifest}: ")
    assert message in line


def test_the_manifest_of_this_repository_is_well_formed():
    assert "openapi/kubernetes-1.36-swagger.json" in {file.name for file in read_manifest()}


@pytest.mark.data
@pytest.mark.parametrize("optional", [False, True], ids=["required", "optional"])
def test_the_data_folder_has_the_bytes_that_the_manifest_names(optional):
    files = [file for file in read_manifest() if file.optional == optional]
    checksums = {file.name: hashlib.sha256(require_data(file.name).read_bytes()).hexdigest() for file in files}

    assert checksums == {file.name: file.sha256 for file in files}


def test_the_data_fixture_has_only_the_files_that_every_download_has(data):
    names = {path.relative_to(data).as_posix() for path in data.rglob("*") if path.is_file()}

    assert names == {file.name for file in read_manifest() if not file.optional}


@pytest.mark.slow
def test_a_folder_without_the_documents_gives_skips_that_say_why(root, tmp_path):
    tests = "every_download_has or (real_document_survives and adyen) or (has_the_bytes and required)"
    command = [sys.executable, "-m", "pytest", "-rs", "-k", tests, __file__, "tests/writers/openapi/test_round_trip.py"]
    environment = {**os.environ, "APIGLOT_DATA": str(tmp_path)}

    result = subprocess.run(command, cwd=root, env=environment, capture_output=True, text=True, check=True)

    assert "3 skipped" in result.stdout
    assert f"{tmp_path} lacks {read_manifest()[0].name}; run `make data`" in result.stdout
    assert "`make data` cannot download corpus/guru-adyen-com.json" in result.stdout
