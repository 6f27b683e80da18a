"""The version of an API stays as it was typed, also without quotes."""

import pytest

from tests.sources.build import api, definition, text


@pytest.mark.parametrize("version", ["1.10", "2024.10", "2.00", "010", "1e3", "1.0", "3"])
@pytest.mark.parametrize("header", ["openapi: 3.0.3", "swagger: '2.0'"])
def test_a_version_in_yaml_keeps_its_digits(header, version):
    paths = "paths: {/a: {get: {responses: {'204': {description: Done.}}}}}"

    model = api(text(f"{header}\ninfo: {{title: A, version: {version}}}\n{paths}"))

    assert model.sources[0].version == version


def test_a_version_in_json_keeps_its_digits_and_other_numbers_stay_numbers():
    schemas = '{"Fare": {"properties": {"price": {"type": "number", "maximum": 2.50}}}}'

    model = api(text(f'{{"swagger": "2.0", "info": {{"version": 1.10}}, "paths": {{}}, "definitions": {schemas}}}'))

    assert (model.sources[0].version, definition(model, "Fare").fields[0].maximum) == ("1.10", 2.5)
