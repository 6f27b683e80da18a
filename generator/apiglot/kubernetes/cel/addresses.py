"""The IP and CIDR functions of Kubernetes' CEL library, which follow Go's `net/netip`.

An address or a range is its canonical text, so that `ip('::A') == ip('0::a')`.
"""

import re
from ipaddress import ip_address, ip_interface, ip_network

from apiglot.schema.formats import parse_ip


def is_ip(text: str) -> bool:
    """Return whether a text is an address. Kubernetes refuses IPv4 in IPv6, such as `::ffff:1.2.3.4`."""
    address = parse_ip(text)
    return address is not None and getattr(address, "ipv4_mapped", None) is None


def is_cidr(text: str) -> bool:
    """Return whether a text is a range. Its address can have host bits, as in `10.0.0.1/8`."""
    host, _, length = text.partition("/")
    limit = 128 if ":" in host else 32
    return is_ip(host) and re.fullmatch(r"0|[1-9][0-9]{0,2}", length) is not None and int(length) <= limit


def normalize_ip(text: str) -> str:
    """Return the canonical text of an address, or raise ValueError."""
    if not is_ip(text):
        raise ValueError(f"invalid IP address {text!r}")
    return str(ip_address(text))


def normalize_cidr(text: str) -> str:
    """Return the canonical text of a range, with its host bits, or raise ValueError."""
    if not is_cidr(text):
        raise ValueError(f"invalid CIDR {text!r}")
    return str(ip_interface(text))


def mask(cidr: str) -> str:
    """Clear the host bits of a range."""
    return str(ip_interface(cidr).network)


def contains_ip(cidr: str, text: str) -> bool:
    """Return whether an address is in a range."""
    return ip_address(normalize_ip(text)) in ip_interface(cidr).network


def contains_cidr(cidr: str, text: str) -> bool:
    """Return whether the first range covers the second."""
    outer, inner = ip_interface(cidr).network, ip_interface(normalize_cidr(text)).network
    return inner.network_address in outer and inner.prefixlen >= outer.prefixlen


def is_link_local_multicast(ip: str) -> bool:
    """Return whether an address is in 224.0.0.0/24, or in ff02::/16 with any flags as its third digit."""
    return ip_address(ip) in ip_network("224.0.0.0/24") or re.match(r"ff\w2:", ip) is not None


def is_global_unicast(ip: str) -> bool:
    """Return whether an address has no special scope. In Go, unlike Python, that includes the private ranges."""
    address = ip_address(ip)
    is_special = address.is_unspecified or address.is_loopback or address.is_multicast or address.is_link_local
    return not is_special and ip != "255.255.255.255"
