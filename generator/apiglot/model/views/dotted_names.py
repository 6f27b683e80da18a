"""Label a REST type with its dotted name, unless the text before its last dot is a package.

Pages show `com.acme.Order` as `Order`. The same cut would turn API Platform's `Chat.jsonld` into `jsonld`, and tsoa's
`Omit_User.password_` into `password_`. OpenAPI has no packages, so the naming conventions of each producer decide.
Anchors, URLs and overlays keep using `short_name`.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence

from msgspec.structs import replace

from apiglot.model.api import CommonDefinition, Definition
from apiglot.model.types import Scalar

_FIRST_WORD = re.compile(r"[^.-]*")
"""`User` in `User-user`, and `Azure` in `Azure.Core`."""


def find_dotted_names(pages: Iterable[CommonDefinition]) -> set[str]:
    """Return the names with a dot that have no package, among the named types of some REST pages."""
    by_prefix: defaultdict[str, list[Definition]] = defaultdict(list)
    short_names: Counter[str] = Counter()
    for page in pages:
        for definition in page.definitions:
            if not definition.heading:
                by_prefix[definition.name.rpartition(".")[0]].append(definition)
                short_names[definition.short_name] += 1
    plain_names = {definition.name for definition in by_prefix.pop("", ())}

    names: set[str] = set()
    for prefix, members in by_prefix.items():
        # `Book.JsonPatch` beside `Book` is a variant of that type.
        is_package = prefix not in plain_names and _is_package(prefix, members, short_names)
        names.update(member.name for member in members if not is_package or _ends_in_fragment(member))
    return names


def _ends_in_fragment(definition: Definition) -> bool:
    """Return whether the last dot is inside a version or a type argument: `Pet_v1.0`, `Omit_User.password_`."""
    is_generic = definition.name.endswith("_") and not definition.name[0].islower()
    count = definition.short_name.count  # `Trip]`, of `Page[Ferry.Trip]`, closes a bracket that it did not open.
    is_in_brackets = any(count(opening) < count(closing) for opening, closing in zip("[<«({", "]>»)}", strict=True))
    return is_generic or is_in_brackets or not definition.short_name[:1].isidentifier()


def _is_package(prefix: str, members: Sequence[Definition], short_names: Counter[str]) -> bool:
    """Return whether the types that start with a prefix follow the conventions of a package."""
    first_word = _FIRST_WORD.findall(prefix)[0]
    # Java, protobuf and Go. swag writes Go's import path with underscores: `MyShop_internal_handler`.
    if first_word[:1].islower() or "_" in first_word:
        # Stripe's `checkout.session` and `billing_portal.session` differ only in their first word.
        are_plain_words = "." not in prefix and all(member.short_name.islower() for member in members)
        return not (are_plain_words and any(short_names[member.short_name] > 1 for member in members))

    # .NET and TypeSpec write their types in upper camel case, except for scalars such as `Azure.Core.uuid`.
    lowercase = [member for member in members if member.short_name[:1].islower()]
    has_only_lowercase_scalars = all(isinstance(member.type, Scalar) for member in lowercase)
    has_uppercase_type = len(lowercase) < len(members)
    if "." in prefix:
        return has_uppercase_type or has_only_lowercase_scalars
    # One word can as well be a resource, as in `Book.jsonld` and `Book.JsonPatch`.
    return has_uppercase_type and has_only_lowercase_scalars


def label_dotted_names(page: CommonDefinition, names: Collection[str]) -> CommonDefinition:
    """Return a page on which these types, and the inline types in them, have a `label` that starts with their name."""
    labelled = [definition for definition in page.definitions if definition.name in names and not definition.label]
    if not labelled:
        return page
    owners = {(_find_prefix(owner), owner.short_name) for owner in labelled}

    definitions = []
    for definition in page.definitions:
        prefix = _find_prefix(definition)
        # The heading of the inline type `Chat.jsonld.meta` is `jsonld.meta`.
        owner_name, _, _ = definition.short_name.partition(".")
        # An overlay's label for an inline type need not be a path.
        is_affected = (prefix, owner_name) in owners and definition.display_name.startswith(owner_name)
        definitions.append(replace(definition, label=prefix + definition.display_name) if is_affected else definition)
    return replace(page, definitions=tuple(definitions))


def cut_dotted_name(label: str, definition: Definition) -> str:
    """Return a type's label as anchors and URLs have it: `jsonld (card)` for `Chat.jsonld (card)`."""
    return label.removeprefix(_find_prefix(definition))


def find_shown_prefix(definition: Definition) -> str:
    """Return the text that `label_dotted_names` has put in front of a type's label: `Chat.`, or else ""."""
    prefix = _find_prefix(definition)
    return prefix if definition.label.startswith(prefix) else ""


def _find_prefix(definition: Definition) -> str:
    """Return the start of a name that `short_name` lacks, with its dot."""
    is_named_by_path = definition.name.endswith(definition.short_name)
    return definition.name.removesuffix(definition.short_name) if is_named_by_path else ""
