"""A translated CRD on a live API server."""

import json
import secrets

from apiglot import Project
from apiglot.config import Output

from tests.server.cluster import CRDS, move_to_group, wait_until
from tests.sources.build import crd_data


def export_crd(tmp_path, group: str, field_count: int):
    fields = {f"f{number}": {"type": "string", "description": "Name of the referent."} for number in range(field_count)}
    source = tmp_path / "widgets.json"
    source.write_text(json.dumps(move_to_group(crd_data({"type": "object", "properties": fields}), group)))
    project = Project.from_sources(source, settings={"locales": ["en", "uk"]})
    plans = project.generate(output=Output(format="source", folder=f"{tmp_path}/{{locale}}"))
    return plans[f"{tmp_path}/uk"]


def test_kubectl_explain_answers_in_ukrainian(cluster, tmp_path):
    group = f"g{secrets.token_hex(4)}.example.org"
    assert not export_crd(tmp_path, group, 1).warnings
    explain = f"kubectl explain widgets.f0 --api-version {group}/v1"
    try:
        applied = cluster.shell("kubectl apply -f uk/widgets.json", tmp_path)
        assert applied.returncode == 0, applied.stderr
        wait_until(lambda: cluster.shell(explain).returncode == 0, "the CRD's OpenAPI")
        description = cluster.shell(explain).stdout.partition("DESCRIPTION:")[2]
    finally:
        cluster.request("DELETE", f"{CRDS}/widgets.{group}")
    assert "об" in description
    assert "referent" not in description


def test_the_warning_about_size_agrees_with_the_server(cluster, tmp_path):
    (warning,) = export_crd(tmp_path, "large.example.org", 3900).warnings
    assert "--server-side" in warning

    assert cluster.shell("kubectl apply --dry-run=server -f en/widgets.json", tmp_path).returncode == 0
    assert "Too long" in cluster.shell("kubectl apply --dry-run=server -f uk/widgets.json", tmp_path).stderr
    assert cluster.shell("kubectl apply --dry-run=server --server-side -f uk/widgets.json", tmp_path).returncode == 0
