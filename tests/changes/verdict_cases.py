"""Pairs of schemas and documents, with the verdict that each change must get."""

from pathlib import Path

import pytest
import yaml
from apiglot.changes.change import EFFECTS
from apiglot.changes.diff import find_changes

from tests.kubernetes.cases import NAMED_FORMATS, in_format
from tests.sources.build import api, text

PAIRS = Path(__file__).parent / "pairs"
PAIR_LEVELS = {
    "error": """crd-cel-replaced crd-list-atomic-to-set crd-list-set crd-new-version-no-webhook crd-oneof-added
        crd-pattern-added crd-unserved crd-version-deleted rest-body-bound rest-first-enum rest-form-field
        rest-response-optional rest-auth-added""",
    "warning": "crd-beta-field-removed crd-oneof-removed crd-unserved-then-deleted",
    "info": """crd-int64-stated crd-required-with-default crd-rule-on-new-field rest-allof-extracted
        rest-enum-moved-to-ref rest-read-only-required rest-response-required""",
    "note": "crd-default-float crd-list-atomic-dropped crd-min-zero",
    None: "rest-header-case rest-path-name",
}


def compare_pair(name):
    return list(find_changes(*(api(text((PAIRS / f"{name}.{side}.yaml").read_bytes())) for side in "ab")))


def worst_effect(changes):
    return min((each.effect for each in changes), key=EFFECTS.index, default="compatible")


def parse_table(table):
    return [pytest.param(*line.split(" | "), id=line) for line in table.strip().splitlines()]


def schema(*parts):
    """Merge flow-style YAML fragments. `k-` abbreviates `x-kubernetes-`, STR and INT are schemas, and `-` is empty."""
    source = ", ".join(part for part in parts if part != "-").replace("k-", "x-kubernetes-")
    return yaml.safe_load("{" + source.replace("STR", "{type: string}").replace("INT", "{type: integer}") + "}")


CRD_CHANGES = """
type: integer | maximum: 9 | maximum: 10, exclusiveMaximum: true | compatible
type: integer | minimum: 0, exclusiveMinimum: true | minimum: 1 | compatible
type: number | minimum: 0, exclusiveMinimum: true | minimum: 1 | refused
type: integer | - | multipleOf: 1 | compatible
type: integer, multipleOf: 4 | minimum: 1, maximum: 11 | minimum: 4, maximum: 8 | compatible
type: integer, multipleOf: 4 | minimum: 1 | minimum: 5 | refused
type: number | multipleOf: 0.3 | multipleOf: 0.1 | compatible
type: integer, format: int32 | - | maximum: 2147483647 | compatible
type: integer, minimum: 0, maximum: 999 | - | format: int32 | compatible
type: integer | format: int32 | format: int64 | compatible
type: integer | format: int64 | format: int32 | may-break
type: integer, minimum: 1, maximum: 3 | - | enum: [1, 2, 3] | compatible
type: integer | k-validations: [{rule: self < 6}] | maximum: 5 | compatible
type: number | enum: [1, 2] | enum: [1.0, 2.0] | compatible
type: string, enum: [ab, c] | - | maxLength: 2, pattern: '^[a-z]+$' | compatible
type: string, enum: [ab, c] | - | maxLength: 1 | refused
type: string, pattern: '^[a-z]{1,5}$' | - | minLength: 1, maxLength: 5 | compatible
type: string, pattern: '^[a-z]{1,5}' | - | maxLength: 5 | refused
type: string, enum: [a] | - | nullable: true | breaking
type: string | enum: [a] | enum: [a, null], nullable: true | compatible
type: object, not: {required: [a]} | properties: {a: STR} | properties: {a: {type: string, nullable: true}} | refused
type: object, properties: {a: STR, b: STR}, oneOf: [required: [a], required: [b]] | - | minProperties: 1 | compatible
type: object, k-embedded-resource: true, k-preserve-unknown-fields: true | - | minProperties: 2 | compatible
type: string | pattern: '^(Always|Never|v[12]?)$' | enum: [Always, Never, v, v1, v2] | compatible
type: string | pattern: '^Always$|^Never$' | pattern: '^[A-Za-z]+$' | compatible
type: string | pattern: '^Always|Never$' | enum: [Always, Never] | breaking
type: string | - | pattern: '.*' | compatible
type: string | - | pattern: '^.*$' | refused
type: string | pattern: '^[a-z]+$' | pattern: '^[a-z0-9]+$' | may-break
type: string | pattern: '^[0-9]+(ms|s|h)$' | pattern: '^[0-9]+(ms|h)$' | refused
type: string | pattern: '^[a-z]{1,63}$' | pattern: '^[a-z]{1,40}$' | refused
type: string | - | format: go-template | compatible
type: string | default: a | default: b | changed
type: string | not: {enum: [a, b]} | not: {enum: [a]} | compatible
type: string | not: {enum: [a]} | not: {enum: [a, q]} | refused
- | type: integer | type: number | compatible
- | type: number | type: integer | refused
- | type: string | k-int-or-string: true | compatible
- | k-int-or-string: true | type: string | refused
- | type: object, properties: {a: STR} | k-preserve-unknown-fields: true | compatible
type: array | items: {type: string, nullable: true} | items: STR | refused
type: object | properties: {a: STR} | additionalProperties: STR | compatible
type: object | additionalProperties: STR | properties: {a: STR} | pruned
type: object | additionalProperties: STR | k-preserve-unknown-fields: true | compatible
type: object | k-preserve-unknown-fields: true | additionalProperties: STR | refused
type: object, additionalProperties: STR | - | required: [a] | refused
type: object, k-preserve-unknown-fields: true | properties: {a: STR, b: STR} | properties: {a: STR} | compatible
type: object, k-preserve-unknown-fields: true | - | k-embedded-resource: true | refused
type: object, properties: {a: STR} | k-embedded-resource: true | - | pruned
type: object, required: [a] | properties: {a: STR} | properties: {a: {type: string, default: x}} | compatible
type: object, required: [a] | properties: {a: {type: string, default: x}} | properties: {a: STR} | refused
type: object, required: [a] | properties: {a: {type: string, nullable: true}} | properties: {a: STR} | refused
type: object, properties: {a: STR, b: STR}, required: [a] | - | minProperties: 1, maxProperties: 2 | compatible
type: object, properties: {a: STR, b: STR} | required: [a] | anyOf: [required: [a], required: [b]] | compatible
type: object, properties: {a: STR, b: STR} | oneOf: [required: [a]] | oneOf: [required: [a], required: [b]] | refused
type: object | properties: {a: STR} | properties: {a: STR, b: STR}, not: {required: [a, b]} | compatible
type: object, maxProperties: 1 | properties: {a: STR} | properties: {a: STR, b: {type: string, default: x}} | refused
"""
ADDRESS_RULES = """
isURL(self) && url(self).getScheme() in ['http', 'https'] | isURL(self) && url(self).getScheme() in ['https']
isURL(self) && url(self).getScheme() in ['oci', 's3'] | isURL(self) && url(self).getScheme() == 's3'
isURL(self) | isURL(self) && url(self).getPort() == ''
isURL(self) | isURL(self) && url(self).getHostname() != 'localhost'
isURL(self) | isURL(self) && url(self).getHost() != ''
isURL(self) | isURL(self) && url(self).getEscapedPath() == ''
isIP(self) | isIP(self) && ip(self).family() == 4
isCIDR(self) | isCIDR(self) && cidr(self).prefixLength() >= 16
isIP(self) | cidr('10.0.0.0/8').containsIP(self)
isIP(self) | !cidr('172.16.0.0/12').containsIP(self)
isIP(self) | isIP(self) && ip.isCanonical(self)
isIP(self) | isIP(self) && !ip(self).isLoopback()
isCIDR(self) | isCIDR(self) && cidr(self) == cidr(self).masked()
isCIDR(self) | isCIDR(self) && cidr(self).ip().family() == 4
isQuantity(self) | isQuantity(self) && sign(quantity(self)) > 0
isQuantity(self) | isQuantity(self) && quantity(self).isInteger()
isSemver(self, true) | isSemver(self)
self != '' | self.find('[0-9]+') != ''
self != '' | {'a': self}.all(k, v, v.startsWith('x'))
"""


def string_with_rule(rule):
    return {"type": "string", "maxLength": 60, "x-kubernetes-validations": [{"rule": rule}]}


FORMAT_CHANGES = [
    *((f"self != '{name}'", in_format(name)) for name in NAMED_FORMATS),
    (in_format("dns1123Subdomain"), in_format("dns1123Label")),
    (in_format("dns1123Label"), in_format("dns1035Label")),
    (in_format("qualifiedName"), in_format("labelValue")),
    (in_format("datetime"), in_format("date")),
    (in_format("uuid"), in_format("dns1035Label")),
    ("self.matches('^[a-z]+$')", in_format("dns1123Label")),
]
