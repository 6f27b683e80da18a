"""A client generator and a linter accept the OpenAPI document of a hand-written search server."""

import json
import shutil
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import pytest

from tests.support.command_line import run_apiglot
from tests.support.programs import run_program
from tests.support.small_sources import write

pytestmark = [pytest.mark.slow, pytest.mark.consumers]

ROOT = Path(__file__).parents[3]
CLIENT_PROGRAMS = ROOT / "build/python-client/bin"
REDOCLY = ROOT / "build/redocly/node_modules/.bin/redocly"
INDEX = {"uid": "seeds", "createdAt": "2031-06-01T00:00:00Z", "updatedAt": "2031-06-02T00:00:00Z"}
PAGE = {"offset": 0, "limit": 20, "total": 1, "results": [INDEX]}
RARE_FORMS = """\
definitions:
- {name: Alias, type: Index, fields: [{name: target, type: string}]}
- {name: Backup, type: Index, nullable: true, fields: [{name: target, type: string}]}
- name: Choice
  required_sets: [{rule: at-least-one, members: [[uid], [target]]}]
  fields: [{name: uid, type: string}, {name: target, type: string}]
"""
"""A subtype that withholds an inherited field, a nullable one, and a type with required sets."""
PROGRAM = """\
import pkgutil, sys
import search

for module in pkgutil.walk_packages(search.__path__, "search."):
    __import__(module.name)
from search.api.indexes import list_indexes

page = list_indexes.sync(client=search.AuthenticatedClient(sys.argv[1], token="key", httpx_args={"trust_env": False}))
(index,) = page.results
print(type(page).__name__, page.total, type(index).__name__, index.uid, index.updated_at.day)
for model in (search.models.Alias, search.models.BackupType0, search.models.Choice):
    print(*sorted({"uid", "primary_key", "target"}.intersection(model.__annotations__)))
"""


class IndexLister(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200 if self.path.startswith("/indexes") else 404)
        self.end_headers()
        self.wfile.write(json.dumps(PAGE).encode())


@pytest.fixture
def url():
    with HTTPServer(("127.0.0.1", 0), IndexLister) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


@pytest.fixture
def document(tmp_path):
    shutil.copytree(ROOT / "tests/specs/search-server", tmp_path / "model")
    write(
        tmp_path,
        {"apiglot.yml": "locales: [en]\nhide: [Alias.primaryKey]\n", "model/definitions/alias.yaml": RARE_FORMS},
    )
    run_apiglot("generate", "--project", tmp_path, "--format", "source", "--output", tmp_path / "openapi.yaml")
    return tmp_path / "openapi.yaml"


def run(folder, *arguments):
    return run_program(*arguments, cwd=folder, REDOCLY_TELEMETRY="off", REDOCLY_SUPPRESS_UPDATE_NOTICE="true").stdout


def test_a_generated_client_reads_the_own_and_inherited_fields_of_subtypes(tmp_path, document, url):
    if not CLIENT_PROGRAMS.exists():
        pytest.skip("no openapi-python-client; run `make python-client`")
    write(tmp_path, {"client.yml": "post_hooks: []\n"})
    options = ("--path", document, "--config", "client.yml", "--meta", "none", "--output-path", "search")
    run(tmp_path, CLIENT_PROGRAMS / "openapi-python-client", "generate", *options)

    printed = run(tmp_path, CLIENT_PROGRAMS / "python", "-c", PROGRAM, url).splitlines()

    assert ["IndexPage 1 Index seeds 2", "target uid", "primary_key target uid", "target uid"] == printed


def test_redocly_finds_no_error(tmp_path, document):
    if not REDOCLY.exists():
        pytest.skip("no Redocly; run `npm install --prefix build/redocly @redocly/cli@2`")

    report = json.loads(run(tmp_path, REDOCLY, "lint", "--format", "json", document))

    assert 0 == report["totals"]["errors"]
