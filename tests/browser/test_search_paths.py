"""A typed path finds its own operation first. These tests run the search in Node.js."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml
from apiglot.sources import InputFile

from tests.rest.documents import REST_DOCUMENTS, SMALL_DOCUMENTS, build_real_site
from tests.rest.pages import OK
from tests.sources.build import SPECS, api

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")]
SCORER = Path(__file__).parents[2] / "tools/score_search.mjs"


def assert_found_first(site, folder, targets):
    """`targets` has the acceptable requests for each query."""
    table = folder / "queries.tsv"
    table.write_text("".join(f"en\t{query}\t{'|'.join(found)}\n" for query, found in targets.items()))

    report = subprocess.run(["node", SCORER, site, table], capture_output=True, encoding="utf-8", check=True)

    assert f"en: {len(targets)} of {len(targets)} first (100%)\n" == report.stdout


def test_a_literal_path_wins_over_a_template(apiglot, tmp_path):
    document = yaml.safe_load((SPECS / "rest/paths.yaml").read_text())
    more = ("/{farm}/me", "/pickers/{id}.csv", "/pickers/v{n}", "/crates", "/crates/", "/crates?beta=true", "/")
    document["paths"] |= {path: {"get": {"tags": ["Crates"], "responses": OK}} for path in more}
    (tmp_path / "api.json").write_text(json.dumps(document))
    targets = {path: [f"GET {path}"] for path in (*more, "/pickers/me")} | {
        "GET /pickers/me": ["GET /pickers/me"],
        "/pickers/me?fields=name": ["GET /pickers/me"],
        "DELETE /pickers/me": ["DELETE /pickers/{id}"],
        "/pickers/7": ["DELETE /pickers/{id}"],
        "/pickers/7.csv": ["GET /pickers/{id}.csv"],
        "/pickers/v2": ["GET /pickers/v{n}"],
    }

    assert apiglot("build", tmp_path / "api.json", "--site", tmp_path / "site").exit_code == 0

    assert_found_first(tmp_path / "site", tmp_path, targets)


@pytest.mark.parametrize("name", REST_DOCUMENTS)
@pytest.mark.ci_cases(name=SMALL_DOCUMENTS)
def test_every_documented_path_finds_its_own_operation(once, data, tmp_path, name):
    path = data / name
    model = api(InputFile(name=path.name, source="test", data=path.read_bytes(), path=path))
    targets = {}
    for operation in (each for each in model.standalone_operations if not (each.webhook or each.internal)):
        targets[operation.request] = [operation.request]
        targets.setdefault(operation.path, []).append(operation.request)

    assert_found_first(build_real_site(once, data, name), tmp_path, targets)
