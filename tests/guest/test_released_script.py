"""A host site keeps its field tree until `apiglot stubs` replaces the script of an earlier release."""

import json
import shutil

import pytest

from tests.guest.hosts import HOSTS, built_site, read_page, run, write_host
from tests.support.command_line import run_apiglot

LAMP = "reference/lights/lamp-v1"


@pytest.mark.slow
def test_only_a_host_with_the_released_script_gets_its_rows(root, once, tmp_path):
    write_host(HOSTS["zensical"], tmp_path)
    run_apiglot("stubs", cwd=tmp_path)
    shutil.copy(root / "tests/browser/released_script/assets/fields.js", tmp_path / "docs/assets/apiglot/apiglot.js")

    run(tmp_path, "zensical", "build", "--strict", "-f", "mkdocs.yml")

    (data,) = read_page(tmp_path / "site", LAMP).xpath("//@data-fields")
    assert any("<code>fingerprint</code>" in row[1] for rows in json.loads(data).values() for row in rows)
    assert not read_page(built_site(once, "zensical"), LAMP).xpath("//@data-fields")
