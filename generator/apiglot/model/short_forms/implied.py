"""The fields, the list type and the parameters that every kind has, and that neither a CRD nor an author writes."""

from collections.abc import Mapping
from functools import cache
from operator import attrgetter

from msgspec.structs import replace

from apiglot.bundled import bundled_path
from apiglot.model.api import Definition, Field, Parameter, Resource
from apiglot.model.storage.yaml_reader import parse_yaml
from apiglot.model.storage.yaml_records import convert_data
from apiglot.model.types import Array, Ref, Scalar

META = "io.k8s.apimachinery.pkg.apis.meta.v1"
_CONVENTIONS = "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md"
# Fields that custom resources share with built-in kinds use the bundled wording, so that one translation serves all.
API_VERSION = (
    "The version of the schema that this representation of the object follows. Servers should convert schemas they "
    "recognize to the latest internal form and may refuse values they do not recognize.\n\n"
    f"More info: {_CONVENTIONS}#resources"
)
KIND = (
    "The REST resource that this object stands for, written in CamelCase. Servers may infer it from the endpoint to "
    "which a client submits requests. The value cannot be changed.\n\n"
    f"More info: {_CONVENTIONS}#types-kinds"
)
METADATA = f"Standard metadata of the object.\n\nMore info: {_CONVENTIONS}#metadata"
LIST_METADATA = f"Standard metadata of the list.\n\nMore info: {_CONVENTIONS}#metadata"

_API_VERSION_FIELD = Field(name="apiVersion", type=Scalar("string"), description=API_VERSION)
_KIND_FIELD = Field(name="kind", type=Scalar("string"), description=KIND)
OBJECT_FIELDS = (
    _API_VERSION_FIELD,
    _KIND_FIELD,
    Field(name="metadata", type=Ref(f"{META}.ObjectMeta"), description=METADATA),
)


def place_implied_fields(kind: Definition) -> Definition:
    """Put apiVersion, kind and metadata first, as in a manifest. Among fields that are sorted, sort them too."""
    implied = [field for field in kind.fields if field in OBJECT_FIELDS]
    written = [field for field in kind.fields if field not in implied]
    by_name = attrgetter("name")
    is_sorted = written == sorted(written, key=by_name)
    return replace(kind, fields=tuple(sorted(kind.fields, key=by_name) if is_sorted else (*implied, *written)))


def build_list_definition(resource: Resource, list_kind: str) -> Definition:
    """Return the list type of a kind."""
    item = resource.definitions[0].name
    package = item.removesuffix(f".{resource.kind}")
    items = Field(
        name="items", type=Array(Ref(item)), required=True, description=f"The {resource.kind} objects in the list."
    )
    metadata = Field(name="metadata", type=Ref(f"{META}.ListMeta"), description=LIST_METADATA)
    return Definition(
        name=f"{package}.{list_kind}",
        kinds=(replace(resource.gvk, kind=list_kind),),
        description=f"A list of {resource.kind} objects.",
        fields=(_API_VERSION_FIELD, items, _KIND_FIELD, metadata),
    )


def build_name_parameter(kind: str) -> Parameter:
    """Return the parameter for `{name}` in the paths of a kind."""
    text = f"The name of the {kind}."
    return Parameter(
        key=f"name.{kind}", name="name", location="path", type=Scalar("string"), required=True, description=text
    )


@cache
def read_built_in_parameters() -> Mapping[str, Parameter]:
    """Return the parameters that all kinds share, by key. They have built-in translations."""
    path = bundled_path("model", "parameters.yaml")
    data = parse_yaml(path.read_text(encoding="utf-8"), where=str(path))
    return {parameter["key"]: convert_data(parameter, Parameter) for parameter in data["parameters"]}
