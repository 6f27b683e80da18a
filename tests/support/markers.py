"""The markers that divide the tests into `make test-full` and the rest."""

import zlib

EXTENDED = (
    *("browser", "server", "data", "fuzz", "lowest", "materialx", "plugins", "editor", "gettext", "renderers"),
    "slow",
    "maintainer",
    "exhaustive",
)
"""The markers of the tests that `make test-full` leaves out, slowest first."""


def is_in_second_half(test_id: str) -> bool:
    """Divide the tests between two jobs by a checksum of their file's path, so that no list needs upkeep.

    A file stays whole, because its tests share fixtures. Hundreds of files give halves of about the same cost.
    """
    path = test_id.partition("::")[0]
    return zlib.crc32(path.encode()) % 2 == 1
