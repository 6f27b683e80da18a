"""Build the entries of parameters, and the partials that hold their descriptions.

A parameter of kinds, such as `dryRun`, has up to three partials in each locale:

    dryRun.md         folded below its first sentence, for the operation that describes it in full
    first/dryRun.md   only that sentence, for the other operations on the page; see repeats.py
    open/dryRun.md    unfolded, for the page of common parameters

REST operations fold nothing, so their `page` has only `page.md`, which is unfolded.

The outline has the partials of unshared parameters too, because a user's page may include one.
`commands/publishing/partials.py` selects those that are written.
"""

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.anchors import anchor_id
from apiglot.document.fields.details import build_details
from apiglot.document.linked_pages import MAY_HAVE_RELATIVE_LINK
from apiglot.document.nodes import Details, Entry, Page, Partial
from apiglot.document.rest.operations import RestSections
from apiglot.document.structure.shared_parameters import find_common_keys
from apiglot.document.structure.sitemap import SiteMap
from apiglot.document.type_words import abbreviate
from apiglot.i18n.extraction.texts import iter_parameter_texts
from apiglot.kubernetes.badges.deciding import BadgeResolver
from apiglot.model.api import Api, Parameter
from apiglot.model.paths import safe_name
from apiglot.text.contexts import read_contexts

OPEN = "open"
"""The subfolder of the partials that has the unfolded descriptions of the parameters of kinds."""


class ParameterEntries:
    """Builds the parameters of one API."""

    def __init__(self, api: Api, sitemap: SiteMap, badges: BadgeResolver, rest: RestSections) -> None:
        self._sitemap = sitemap
        self._badges = badges
        self._rest = rest
        self.by_key = {parameter.key: parameter for parameter in api.parameters}
        self.common_keys = find_common_keys(api)
        """The keys of the parameters that the page of common parameters describes."""
        self._rest_keys: set[str] = set()
        self._kubernetes_keys: set[str] = set()
        for operation in api.operations():
            keys = self._rest_keys if operation.is_rest else self._kubernetes_keys
            keys.update(operation.parameters)
        self._partial_names: dict[str, str] = {}
        for parameter in api.parameters:
            if _has_partial(parameter):
                self._partial_names[parameter.key] = safe_name(anchor_id(parameter.key))
        self.partial_details = {
            name: self._build_details(self.by_key[key]) for key, name in self._partial_names.items()
        }
        """The description in each partial, by the partial's name."""
        self._open_entries: dict[str, Entry] = {}

    def build_for_kubernetes(self, parameter: Parameter, anchor: str) -> Entry:
        """Return a parameter in one Kubernetes operation. It names its partial in place of the description."""
        name = self._partial_names.get(parameter.key)
        if name is None:
            return self._build_entry(parameter, self._build_details(parameter), anchor)
        # The badges are beside the parameter's name, which is on the page.
        details = Details(badges=self.partial_details[name].badges)
        return replace(self._build_entry(parameter, details, anchor), partial=name)

    def build_for_rest(self, parameter: Parameter, anchor: str) -> Entry:
        """Return the entry of a parameter in one REST operation. Only those in `common_keys` can include a partial."""
        if parameter.key in self.common_keys and not _has_own_translation(parameter, self.by_key[parameter.key]):
            return replace(self.build_open_entry(parameter), anchor=anchor)
        return self._build_rest_entry(parameter, anchor)

    def build_open_entry(self, parameter: Parameter) -> Entry:
        """Return a parameter with its whole description, and with the partial that pages include for it, if any."""
        key = parameter.key
        if key not in self._open_entries:
            anchor = self._partial_names[key]  # The name of a partial is a valid anchor too.
            if key in self._rest_keys:
                entry = self._build_rest_entry(parameter, anchor)
                # A partial is included from several folders, so its links would need the plugin or be lost.
                can_include = not _has_relative_link(parameter)
            else:
                entry = self._build_entry(parameter, self._build_details(parameter), anchor)
                can_include = True
            partial = self._name_open_partial(key) if can_include and key in self.common_keys else ""
            self._open_entries[key] = replace(entry, partial=partial, is_open=True)
        return self._open_entries[key]

    def build_partials(self, pages: Iterable[Page]) -> Iterator[Partial]:
        """Yield the partials of all parameters. One is `repeated` if any of `pages` shows only its first sentence."""
        repeated = _find_repeated_partials(pages)
        for key, name in self._partial_names.items():
            parameter = self.by_key[key]
            is_rest_only = key in self._rest_keys and key not in self._kubernetes_keys
            if not is_rest_only:
                folded = self._build_entry(parameter, self.partial_details[name])
                yield Partial(name=name, entry=folded, repeated=name in repeated)
            if is_rest_only or key in self.common_keys:
                unfolded = replace(self.build_open_entry(parameter), partial="")
                yield Partial(name=self._name_open_partial(key), entry=unfolded)

    def _name_open_partial(self, key: str) -> str:
        name = self._partial_names[key]
        return f"{OPEN}/{name}" if key in self._kubernetes_keys else name

    def _build_details(self, parameter: Parameter) -> Details:
        return build_details(parameter, self._badges.for_parameter(parameter))

    def _build_rest_entry(self, parameter: Parameter, anchor: str) -> Entry:
        details = self._rest.examples.label(self._build_details(parameter), parameter, is_text=True)
        entry = self._build_entry(parameter, details, anchor, is_rest=True)
        return replace(entry, type=abbreviate(entry.type))

    def _build_entry(self, parameter: Parameter, details: Details, anchor: str = "", *, is_rest: bool = False) -> Entry:
        return Entry(
            anchor=anchor,
            name=parameter.name,
            type=self._sitemap.speller.type_text(parameter.type, is_rest=is_rest),
            required=phrases.REQUIRED_PARAMETER if parameter.required else None,
            details=details,
            location=parameter.location,
        )


def _has_partial(parameter: Parameter) -> bool:
    """Return False for a path parameter such as `name.Pod`, whose description is about one kind."""
    return not (parameter.location == "path" and parameter.key.startswith(f"{parameter.name}."))


def _find_repeated_partials(pages: Iterable[Page]) -> set[str]:
    """Return the names of the partials that at least one operation shortens to their first sentence."""
    repeated: set[str] = set()
    for page in pages:
        for operation in getattr(page, "operations", ()):
            for group in operation.groups:
                shortened = (entry for entry in group.entries if entry.whole)  # `whole` links to the full text.
                repeated.update(entry.partial for entry in shortened)
    return repeated


def _has_relative_link(parameter: Parameter) -> bool:
    return any(MAY_HAVE_RELATIVE_LINK.search(prose.text) for prose in iter_parameter_texts(parameter))


def _has_own_translation(used: Parameter, shared: Parameter) -> bool:
    """Return whether `harvest` found another translation for one operation, which the shared partial cannot show."""
    if used is shared:
        return False
    texts = zip(iter_parameter_texts(used), iter_parameter_texts(shared), strict=True)
    return any(read_contexts(used_text.text) != read_contexts(shared_text.text) for used_text, shared_text in texts)
