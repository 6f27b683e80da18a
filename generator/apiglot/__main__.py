"""The entry point of the `apiglot` command and of `python -m apiglot`."""

import sys


def run() -> None:
    """Run the command. Python 3.15 then loads each of Apiglot's modules only when one of its names is used.

    That setting is for the whole process, so a program that imports Apiglot must not get it.
    """
    # A preview can outlive an upgrade, and would then load modules of two releases.
    if sys.version_info >= (3, 15) and "serve" not in sys.argv:
        sys.set_lazy_imports_filter(_is_own_import)
        sys.set_lazy_imports("all")
    from apiglot.cli import main  # noqa: PLC0415 - only later imports are lazy

    main(prog_name="apiglot")


def _is_own_import(importer: str | None, imported: str, _names: object) -> bool:
    return (importer or "").startswith("apiglot.") and imported.startswith("apiglot.")


if __name__ == "__main__":
    run()
