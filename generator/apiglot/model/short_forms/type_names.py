"""Find the definition that a short type name such as `LampSpec` means."""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from apiglot.model.short_forms.implied import META
from apiglot.model.suggestions import suggest_spelling
from apiglot.model.types import SCALARS

_META_TYPES = (
    "Condition", "DeleteOptions", "LabelSelector", "ListMeta", "MicroTime", "ObjectMeta", "Patch", "Status", "Time",
    "WatchEvent",
)  # fmt: skip
_KUBERNETES_TYPES = {name: f"{META}.{name}" for name in _META_TYPES}
_KUBERNETES_TYPES["Quantity"] = "io.k8s.apimachinery.pkg.api.resource.Quantity"


class TypeNames:
    """The full names of a model's definitions, by their last segment."""

    def __init__(self, full_names: Iterable[str], handwritten: Iterable[str] = ()) -> None:
        self._handwritten = frozenset(handwritten)
        self._full_names: defaultdict[str, set[str]] = defaultdict(set)
        for name in full_names:
            self._full_names[name.rpartition(".")[2]].add(name)

    def __contains__(self, full_name: str) -> bool:
        return full_name in self._full_names.get(full_name.rpartition(".")[2], ())

    def resolve(self, name: str, *, own: Sequence[str], in_kubernetes: bool) -> str:
        """Return the full name of a type: from the same file, the same package, the model, or else Kubernetes.

        In the model, a hand-written type wins, so that an import does not make its name ambiguous.

        Args:
            name: The short name.
            own: The full names of the definitions in the file that uses it.
            in_kubernetes: Whether the common types of Kubernetes count. A REST API's `Status` is not one of them.

        Raises:
            ValueError: No type has that name, or several do.
        """
        nearest = sorted(self._find_nearest(name, own))
        if len(nearest) > 1:
            raise ValueError(f"several types are called {name}; write {' or '.join(nearest)}")
        if nearest:
            return nearest[0]
        built_in = _KUBERNETES_TYPES if in_kubernetes else {}
        if name in built_in:
            return built_in[name]
        advice = _advise_on_type(name, [*self._full_names, *built_in], in_kubernetes=in_kubernetes)
        raise ValueError(f"{name!r} is not a type{advice}")

    def _find_nearest(self, name: str, types_in_file: Sequence[str]) -> set[str]:
        """Return the types with a short name in the nearest scope that has any."""
        candidates = self._full_names.get(name, set())
        if in_file := candidates.intersection(types_in_file):
            return in_file
        if types_in_file:
            package = types_in_file[0].rpartition(".")[0]
            if f"{package}.{name}" in candidates:
                return {f"{package}.{name}"}
        if handwritten := candidates & self._handwritten:
            candidates = handwritten
        # The short name can be the full name of a type that has no package.
        return {name} if name in candidates else candidates


def _advise_on_type(name: str, known: list[str], *, in_kubernetes: bool) -> str:
    if name.endswith("[]"):
        return f"; write a list as '[]{name.removesuffix('[]')}'"
    if name in ("array", "list"):
        return "; write a list with the type of its items, as in '[]string'"
    if name in ("file", "binary") and not in_kubernetes:
        return "; write a file as string(binary), and give an upload form `consumes: [multipart/form-data]`"
    is_word = name.replace("-", "").replace("_", "").isalnum()
    spelling = suggest_spelling(name, [*known, *SCALARS, "object", "any", "int-or-string"]) if is_word else ""
    if spelling:
        return spelling
    advice = "; use string, integer, integer(int32), number, boolean, '[]string' or the name of a definition"
    if in_kubernetes and name[0].isupper():
        return f"{advice}. A type of Kubernetes needs its full name, as in io.k8s.api.core.v1.PodSpec"
    return advice
