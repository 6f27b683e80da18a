"""Recognize the fields that refer to another object by name. No schema states this, so some are missed."""

import re
from collections.abc import Collection, Mapping

from apiglot.model.api import Definition, Field
from apiglot.model.types import Array, Scalar, iter_references

_STRINGS = frozenset({Scalar("string"), Array(Scalar("string"))})
_NAME_FIELD = re.compile(r"(?:(.*)N|n)ames?")
"""Matches `name`, `names` and `storageClassName`, in which it captures `storageClass`."""
_KIND = r"`?([A-Z]\w+)`?"
_END_OF_NOUN = (
    r"(?=[.,;:)]|$"
    r"| (?:that|to|in|which|for|objects?|resource|required|from|where|used|containing|associated|backing)\b)"
)
"""Rules out a kind that only qualifies another noun, as in "the name of the Secret key"."""
_KIND_IN_DESCRIPTION = re.compile(
    # "the name of the ServiceAccount to use", "a reference to the PersistentVolume backing this claim"
    rf"\b(?:[Nn]ames? of|[Rr]eference to) (?:the |an? |this |existing |referenced )*{_KIND}{_END_OF_NOUN}"
    # "references a DeviceClass name"
    rf"|\b[Rr]eferences an? {_KIND} name\b"
)
_SELECTOR_FIELD = re.compile(r"(ConfigMap|Secret)(?:Key)?(?:Ref)?s?$")
"""Matches the end of `ConfigMapKeyRef` and `ImagePullSecrets`."""
_SELECTOR_KEYS = frozenset({"name", "namespace", "key", "optional", "items", "defaultMode"})
_OBJECT_REFERENCE = "io.k8s.api.core.v1.ObjectReference"


def kind_named_by(field: Field, kinds: Collection[str]) -> str:
    """Return which of `kinds` a string field such as `storageClassName` names, or an empty string."""
    match = _NAME_FIELD.fullmatch(field.name)
    if match is None or field.type not in _STRINGS:
        return ""
    for groups in _KIND_IN_DESCRIPTION.findall(field.description):
        mentioned = "".join(groups)  # Only one of the groups matches.
        if mentioned in kinds:
            return mentioned
    # In the field's name, the longest kind wins: ClusterRole over Role.
    stem = _capitalize(match[1] or "")
    return max(filter(stem.endswith, kinds), key=len, default="")


def core_kind_selected_by(field: Field, definitions: Mapping[str, Definition]) -> str:
    """Return ConfigMap or Secret for a field such as `configMapKeyRef` or `imagePullSecrets`, or an empty string.

    Both the field's name and the shape of its type must fit: an object called `secret` may hold the secret itself.
    """
    match = _SELECTOR_FIELD.search(_capitalize(field.name))
    target = definitions.get(next(iter_references(field.type), "")) if match else None
    if match is None or target is None:
        return ""
    keys = {member.name for member in target.fields}
    is_selector = "name" in keys and keys <= _SELECTOR_KEYS
    return match[1] if is_selector or target.name == _OBJECT_REFERENCE else ""


def _capitalize(name: str) -> str:
    return name[:1].upper() + name[1:]
