"""A warning that repeats is printed a few times, with a count."""

import pytest
from apiglot.cli import main
from click.testing import CliRunner

from tests.rest.downloads import open_sources, write_sources
from tests.rest.pages import OK, describe_api, json_body, ref


def describe_fields(schema, count):
    plot = {"properties": {f"field{number}": schema for number in range(count)}}
    return describe_api({"/plots": {"post": {"requestBody": json_body(ref("Plot")), "responses": OK}}}, {"Plot": plot})


@pytest.mark.parametrize(("count", "rest"), [(5, []), (30, ["warning: 25 more like the above, 30 in all"])])
def test_an_import_counts_its_repeated_warnings(tmp_path, count, rest):
    project = open_sources(tmp_path, describe_fields({"type": "integer", "default": "many"}, count))
    warnings = [line for line in project.notices if line.startswith("warning")]
    assert sum("Plot.field" in line for line in warnings) == 5
    assert warnings[5:] == rest


@pytest.mark.slow
@pytest.mark.parametrize(("options", "shown"), [([], 5), (["--verbose"], 30)])
def test_a_build_without_a_project_counts_wrong_examples(tmp_path, options, shown):
    write_sources(tmp_path, {"api.yaml": describe_fields({"type": "integer", "example": "many"}, 30)})
    result = CliRunner().invoke(main, ["build", str(tmp_path / "api.yaml"), "--site", str(tmp_path / "out"), *options])
    assert result.output.count("breaks the rule") == shown
    assert ("30 examples do not match" in result.output) == (not options)
