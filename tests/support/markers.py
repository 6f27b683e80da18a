"""The markers that divide the tests into `make test-full` and the rest."""

EXTENDED = (
    *("browser", "server", "data", "fuzz", "lowest", "materialx", "plugins", "editor", "gettext", "renderers"),
    "slow",
    "maintainer",
    "exhaustive",
)
"""The markers of the tests that `make test-full` leaves out, slowest first."""
