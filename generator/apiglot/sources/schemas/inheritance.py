"""Copy the fields of `allOf` parents into their children, within the limits of an import.

This works on finished definitions. Merging the schemas instead would never end for a type that extends its container.
"""

from collections.abc import Mapping

from apiglot.errors import SourceError
from apiglot.model.api import Definition
from apiglot.model.inheritance import extend_type, resolve_inheritance
from apiglot.model.storage.limits import Limits, suggest_limit


def inherit_fields(definitions: Mapping[str, Definition], limits: Limits) -> dict[str, Definition]:
    """Return the definitions with their inherited fields. A plain alias of another type stays an alias.

    Raises:
        SourceError: Inheritance copies more fields than `limits.aliases` allows.
    """
    copied = 0

    def extend(child: Definition, parents: list[Definition]) -> Definition:
        nonlocal copied
        extended = extend_type(child, parents)
        copied += len(extended.fields)
        if copied > limits.aliases:
            raise SourceError(
                f"allOf copies more than {limits.aliases:,} fields; split the API{suggest_limit('aliases')}"
            )
        return extended

    return resolve_inheritance(definitions, extend)
