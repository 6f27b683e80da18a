"""Generate the example of a small schema."""

from typing import Any

import yaml
from apiglot.kubernetes.examples.generating import generate_example
from apiglot.model.api import Definition, Resource

from tests.document.builders import definition, field, resource

FREE = "<string>"


def example_of(of: Resource, *others: Definition) -> str:
    return generate_example(of, {each.name: each for each in (*of.definitions, *others)})


def parsed(*definitions: Definition) -> Any:
    return yaml.safe_load(example_of(resource("Tree", *definitions)))


def spec(*fields: Any, **stated: Any) -> tuple[Definition, ...]:
    """A kind with a spec of these fields."""
    return definition("g.v1.Tree", field("spec", "g.v1.TreeSpec")), definition("g.v1.TreeSpec", *fields, **stated)
