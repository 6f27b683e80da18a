"""Small APIs for the tests of badges."""

from apiglot.kubernetes.badges.deciding import BadgeResolver
from apiglot.model.types import iter_references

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


class PathBadges:
    """Finds badges as the field tree does: those of the path if it has its own, or else those of the field."""

    def __init__(self, api, **options):
        self._resolver = BadgeResolver(api, **options)
        self._definitions = {definition.name: definition for definition in api.definitions()}
        self._overrides = {}

    def find(self, resource, path):
        """Return the badges of the field at a path of a kind. The empty path gives those of the kind."""
        if not path:
            return self._resolver.for_resource(resource)
        if resource.gvk not in self._overrides:
            self._overrides[resource.gvk] = self._resolver.path_overrides(resource)
        for field, owner in self._iter_fields(resource.definitions[0].name, path):
            return self._overrides[resource.gvk].get(tuple(path), self._resolver.for_field(field, owner))
        raise KeyError(f"{resource.kind} has no field {'.'.join(path)}")

    def _iter_fields(self, type_name, path):
        owner = self._definitions.get(type_name)
        if owner is None:
            return
        for field in owner.fields:
            if field.name == path[0] and len(path) == 1:
                yield field, owner
            elif field.name == path[0]:
                for name in iter_references(field.type):
                    yield from self._iter_fields(name, path[1:])
        for aliased in iter_references(owner.type):
            yield from self._iter_fields(aliased, path)


def badges_at(api, path, **options):
    kind, *steps = path.split(".")
    resource = next(each for each in api.resources if each.kind == kind)
    return PathBadges(api, **options).find(resource, steps)


def infer(schema, description, name="field"):
    """Return the default badge of a CRD field as JSON, or None. A field `power` stands beside it."""
    api = result(crd({name: schema | {"description": description}, "power": {"type": "string"}})).api
    return next((str(each.value) for each in badges_at(api, f"Widget.spec.{name}") if each.name == "default"), None)
