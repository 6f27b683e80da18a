"""The conventions of Crossplane's managed resources, whose settings are the parameters in `spec.forProvider`.

A resource that is only observed needs no parameters, so providers require them with a CEL rule on `spec`, and not with
`required`:

    !('*' in self.managementPolicies || ...) || has(self.forProvider.name) || (... && has(self.initProvider.name))
"""

import re
from collections.abc import Iterable, Iterator

from apiglot.kubernetes.cel.syntax import parse_operation, tokenize, unescape_field
from apiglot.model.api import Definition, Field
from apiglot.model.types import Ref, Scalar
from apiglot.record import Record

_PARAMETERS = "forProvider"
_IS_SET = re.compile(r"has\(self\.forProvider\.(\w+)\)")
_POLICY = r'"(?:\*|Create|Update)"inself\.managementPolicies'
_IS_OBSERVED = re.compile(rf'!\({_POLICY}(?:\|\|{_POLICY})*\)|self\.managementPolicy=="ObserveOnly"')
"""Matches the rule's first operand, with its spaces removed: `!("*"inself.managementPolicies)`."""
_IS_INITIALIZED = re.compile(r"\(?(?:has\(self\.initProvider\)&&)?has\(self\.initProvider\.\w+\)\)?")
"""Matches its last operand: `(has(self.initProvider)&&has(self.initProvider.name))`."""


class RequiredParameter(Record, frozen=True, kw_only=True):
    """A parameter without which a provider cannot create a resource."""

    name: str
    may_be_initialized: bool
    """Whether `initProvider` can set it instead."""


def find_parameter_types(definitions: Iterable[Definition]) -> dict[str, dict[str, RequiredParameter]]:
    """Return the full name of each `forProvider` type, with its required parameters by name."""
    types: dict[str, dict[str, RequiredParameter]] = {}
    for spec in definitions:
        for field in spec.fields:
            if field.name == _PARAMETERS and isinstance(field.type, Ref):
                required = {parameter.name: parameter for parameter in _iter_required_parameters(spec)}
                # Kinds can share the type, and its section must be true for all of them.
                earlier = types.get(field.type.name, required)
                types[field.type.name] = {name: rule for name, rule in required.items() if earlier.get(name) == rule}
    return types


def choose_sample_parameters(parameters: Definition) -> list[str]:
    """Return the parameters to show in the example of a resource that requires none.

    They are `name` and each parameter that has a `<parameter>Ref` beside it.
    """
    names = {field.name for field in parameters.fields}
    plain = [field.name for field in parameters.fields if _is_plain(field)]
    return [name for name in plain if name == "name" or f"{name}Ref" in names]


def _is_plain(field: Field) -> bool:
    return isinstance(field.type, Scalar) and not field.deprecated


def _iter_required_parameters(spec: Definition) -> Iterator[RequiredParameter]:
    for validation in spec.validations:
        match parse_operation(tokenize(validation.rule)):
            case "||", (policy, test, *others):
                is_set = _IS_SET.fullmatch("".join(test))
                is_usual = all(_IS_INITIALIZED.fullmatch("".join(other)) for other in others)
                if is_set and is_usual and _IS_OBSERVED.fullmatch("".join(policy)):
                    yield RequiredParameter(name=unescape_field(is_set[1]), may_be_initialized=bool(others))
