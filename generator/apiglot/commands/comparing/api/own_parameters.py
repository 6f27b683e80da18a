"""Keep the parameters that a project adds to a built-in group out of the comparisons that cannot have them.

With `list: [<<built_in>>, room]`, the model's kinds have `room`. A CRD cannot state it, and so has not lost it.
"""

from msgspec.structs import replace

from apiglot.commands.comparing.sides.loading import Side, Sides
from apiglot.model.api import Api
from apiglot.model.short_forms.group_additions import add_group_parameters


def align_own_parameters(base: Side, revision: Side) -> Sides:
    """Return the sides for the API diff. A source gets the other side's additions.

    A revision that has limited an addition to its hand-written kinds keeps it too: the server of the imported kinds
    has not changed, and before Apiglot 0.21 they never showed it.
    """
    old, new = base.imported_api, revision.imported_api
    if not base.texts:
        return Sides(_lend(base, new, new.group_additions), revision)
    if not revision.texts:
        return Sides(base, _lend(revision, old, old.group_additions))
    if not any(page.source for page in new.resources):
        return Sides(base, revision)
    used_keys = {key for page in new.resources for operation in page.operations for key in operation.parameters}
    limited_keys = used_keys - {key for _, key in new.group_additions}
    limited = tuple((group, key) for group, key in old.group_additions if key in limited_keys)
    return Sides(base, _lend(revision, old, limited))


def _lend(side: Side, lender: Api, additions: tuple[tuple[str, str], ...]) -> Side:
    """Return a side with some of the `group_additions` of another model."""
    if not additions:
        return side
    missing_keys = {key for _, key in additions} - {parameter.key for parameter in side.imported_api.parameters}
    missing = [parameter for parameter in lender.parameters if parameter.key in missing_keys]
    # A model's set already decides which operations have the parameter. A source has no sets.
    kinds_with_sets = (*lender.kinds_with_sets, *side.api.kinds_with_sets) if side.texts else ()

    def extend(api: Api) -> Api:
        api = replace(api, parameters=(*api.parameters, *missing), kinds_with_sets=kinds_with_sets)
        return replace(api, group_additions=(*api.group_additions, *additions))

    return replace(side, api=add_group_parameters(extend(side.api)), imported=side.imported and extend(side.imported))
