"""The English titles of API groups, which pages show and catalogs translate.

    Group                       Title               Message
    networking.k8s.io           Networking          Networking
    networking.istio.io         Istio networking    Networking
    ec2.aws.upbound.io          AWS ec2             Ec2

The message leaves out the product, so the second title becomes "Netzwerk (Istio)" in German.
"""

import re
from collections.abc import Callable, Iterable

from apiglot.config import ConfigFile

_WELL_KNOWN = {
    "admissionregistration.k8s.io": "Admission registration",
    "apiextensions.k8s.io": "API extensions",
    "apiregistration.k8s.io": "API registration",
    "discovery.k8s.io": "Service discovery",
    "flowcontrol.apiserver.k8s.io": "Flow control",
    "internal.apiserver.k8s.io": "API server internals",
    "rbac.authorization.k8s.io": "RBAC",
    "resource.k8s.io": "Dynamic resource allocation",
    "storagemigration.k8s.io": "Storage migration",
}
"""The groups of Kubernetes whose names are not plain words."""
_PUBLIC_LABELS = frozenset({"co", "com", "net", "org", "ac", "gov", "edu", "github", "gitlab", "x-k8s"})
"""Labels below a top-level domain that many owners share."""
_NO_PRODUCTS = frozenset({"example", "k8s", "kubernetes"})
_RESERVED_DOMAINS = frozenset({"example", "test", "invalid", "local", "localhost", "internal"})
_COMMON_AREA = re.compile(
    "addons|apiextensions|apps|authentication|authorization|autoscaling|backup|batch|billing|bootstrap|config|"
    "configuration|core|eventing|events|extensions|flows|gateway|identity|infrastructure|logging|management|messaging|"
    "metrics|monitoring|network|networking|observability|operator|policies|policy|scheduling|secrets|security|serving|"
    "sources|storage|telemetry|triggers"
)
"""Ordinary words that read well after the name of a product."""
_ACRONYMS = frozenset({"aws", "gcp", "http", "ibm", "oci", "sql"})
_CROSSPLANE_ITSELF = "apiextensions|fn|ops|pkg|protection|secrets"
_PROVIDER_GROUP = re.compile(
    r"(?:(?P<service>[^.]+)\.)??"  # `ec2.`; lazy, so that the provider of `aws.m.upbound.io` is not `m`
    rf"(?!(?:{_CROSSPLANE_ITSELF})\.)(?P<provider>[^.]+)"  # `aws`, but not the `pkg` of `pkg.crossplane.io`
    r"(?:(?P<namespaced>\.m)\.[^.]+\.[^.]+"  # `.m` and any domain
    r"|\.(?:crossplane|upbound)\.io)"  # or else one of these two domains
)
"""The group of a Crossplane provider: `ec2.aws.upbound.io`, and `ec2.aws.m.upbound.io` for its namespaced kinds."""


def group_title(group: str, folder: str, config: ConfigFile, kinds: Iterable[str] = ()) -> str:
    """Return a group's configured or well-known title, a plain one like `Istio networking`, or else its name.

    A word that is the name of one of the group's `kinds` gets its inner capitals: `LeaderWorkerSet`.
    """
    if given := _find_given_title(group, config):
        return given
    spellings = {kind.lower(): kind for kind in kinds if kind != kind.capitalize()}
    _, title = _name_product(group)
    words = (title or _format_label(folder)).split(" ")
    return " ".join(spellings.get(word.lower(), word) for word in words)


def group_title_message(group: str, folder: str, config: ConfigFile) -> str:
    """Return the part of a group's title that catalogs translate, which leaves out the product: `Networking`."""
    return _find_given_title(group, config) or _format_label(folder)


def translate_group_title(title: str, group: str, folder: str, translate: Callable[[str], str]) -> str:
    """Return a group's title in a locale. The product follows the translation, unless that names it already.

    Args:
        title: The result of `group_title`.
        group: The name of the API group.
        folder: The folder of its pages.
        translate: Returns the translation of a message, or the message if it has none.
    """
    product, derived_title = _name_product(group)
    message = _format_label(folder)
    is_given_title = title.lower() != (derived_title or message).lower()
    # A configured or well-known title is translated whole, and so is one that has its own translation.
    if is_given_title or translate(title) != title:
        return translate(title)
    translation = translate(message)
    if translation == message:
        return title
    if not product:
        return translation
    names_product = product.casefold() in translation.casefold() or product.casefold() == message.casefold()
    return translation if names_product else f"{translation} ({product})"


def find_configured_title(group: str, config: ConfigFile) -> str:
    """Return the title that the `groups` setting gives a group, or ""."""
    return next((settings.title for settings in config.groups if settings.name == group), "")


def _find_given_title(group: str, config: ConfigFile) -> str:
    return find_configured_title(group, config) or _WELL_KNOWN.get(group, "")


def _name_product(group: str) -> tuple[str, str]:
    """Return the product that owns a group and the group's title; both are empty if the name adds no product."""
    *labels, top_level = group.split(".")
    if group.endswith(".k8s.io") and "." in group.removesuffix(".k8s.io"):
        # An add-on in an area of Kubernetes, such as gateway.networking.k8s.io.
        title = f"{_format_label(labels[0])} API"
        return title, title
    if provider := _PROVIDER_GROUP.fullmatch(group):
        name = provider["provider"]
        product = name.upper() if name in _ACRONYMS else _format_label(name)
        scope = "(namespaced)" if provider["namespaced"] else ""
        words = (product, provider["service"], scope)
        return product, " ".join(filter(None, words))
    # The owner of `billing.acme.co.uk` is `acme`, not `co`.
    if labels and labels[-1] in _PUBLIC_LABELS:
        labels.pop()
    if not labels or labels[-1] in _NO_PRODUCTS or top_level in _RESERVED_DOMAINS:
        return "", ""
    # `networking.istio.io` has the owner `istio` and the topic `networking`. A repeated label counts once.
    owner, *topics = dict.fromkeys(reversed(labels))
    if not topics:
        return "", ""
    product = _format_label(owner)
    if len(topics) == 1 and _COMMON_AREA.fullmatch(topics[0]):
        area = "API extensions" if topics[0] == "apiextensions" else topics[0]
        return product, f"{product} {area}"
    # No rule turns `kamaji.clastix.io` or `infra.contrib.fluxcd.io` into what its authors would call it.
    return product, group


def _format_label(label: str) -> str:
    """Capitalize a plain word. A name such as `cert-manager` keeps its spelling."""
    return label[:1].upper() + label[1:] if label.isalnum() else label
