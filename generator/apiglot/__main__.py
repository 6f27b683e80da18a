"""The entry point of the `apiglot` command and of `python -m apiglot`."""

import gc
import sys


def run(args: list[str] | None = None, prog_name: str = "apiglot") -> None:
    """Run the command. Python 3.15 then loads a module that Apiglot imports only when one of its names is used.

    That setting is for the whole process, so a program that passes `args`, as to a Click command, does not get it.
    """
    # A preview can outlive an upgrade, and would then load modules of two releases.
    if sys.version_info >= (3, 15) and args is None and "serve" not in sys.argv:
        sys.set_lazy_imports_filter(_may_be_lazy)
        sys.set_lazy_imports("all")
    gc.set_threshold(0)  # Loading the program leaves no garbage. The command sets its own threshold.
    from apiglot.cli import main  # noqa: PLC0415 - only later imports are lazy

    main(args, prog_name)


def _may_be_lazy(importer: str | None, imported: str, _names: object) -> bool:
    # The filter also decides about the standard library's own `lazy import` statements. These are the dear ones.
    return (importer or "").startswith("apiglot.") or importer in {"inspect", "pathlib"} or imported == "_colorize"


if __name__ == "__main__":
    run()
