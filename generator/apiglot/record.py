"""The base class of records: frozen, keyword-only, hashable, and strict about unknown keys."""

import msgspec


class Record(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, omit_defaults=True):
    """An immutable value with named, documented attributes."""
