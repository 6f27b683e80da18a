"""Small APIs for the tests of badges."""

from apiglot.kubernetes.badges import BadgeResolver

from tests.sources.build import crd, result


def label(badges):
    """Return badges as short strings: `default 1`, `immutable in Pod`."""
    return [
        each.name
        + ("" if each.value is None else f" {each.value}")
        + (each.only_in and f" in {each.only_in}")
        + " outside templates" * each.outside_templates
        for each in badges
    ]


def badges_at(api, path, **options):
    kind, *steps = path.split(".")
    resource = next(each for each in api.resources if each.kind == kind)
    return BadgeResolver(api, **options).at_path(resource, steps)


def infer(schema, description, name="field"):
    """Return the default badge of a CRD field as JSON, or None. A field `power` stands beside it."""
    api = result(crd({name: schema | {"description": description}, "power": {"type": "string"}})).api
    return next((str(each.value) for each in badges_at(api, f"Widget.spec.{name}") if each.name == "default"), None)
