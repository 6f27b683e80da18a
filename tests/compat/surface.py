"""Describe the installed release's Python API and commands: `python surface.py PACKAGE` prints them as JSON."""

import contextlib
import importlib
import inspect
import json
import sys
import typing


def list_attributes(annotation, path, depth=2):
    """Yield the dotted paths of the attributes of Apiglot's classes in an annotation."""
    for argument in typing.get_args(annotation):
        yield from list_attributes(argument, path, depth)
    if isinstance(annotation, type) and annotation.__module__.startswith(("apiglot", "generator")) and depth:
        yield from (f"{path}.{name}" for name in dir(annotation) if not name.startswith("_"))
        for name, hint in resolve_hints(annotation).items():
            yield from list_attributes(hint, f"{path}.{name}", depth - 1)


def resolve_hints(value):
    with contextlib.suppress(NameError):
        return typing.get_type_hints(value)
    return {}


def describe_api(package):
    """Return the parameters of each exported name, and the attributes of its result."""
    parameters, attributes = {}, set()
    for name in package.__all__:
        value = (
            package.__getattr__(name) if name == "site" and hasattr(package, "__getattr__") else getattr(package, name)
        )
        parameters[name] = [
            f"{each.name}=" if each.kind is each.KEYWORD_ONLY else each.name
            for each in inspect.signature(value).parameters.values()
        ]
        attributes.update(
            list_attributes(value if isinstance(value, type) else resolve_hints(value).get("return"), name)
        )
    return {"parameters": parameters, "attributes": sorted(attributes)}


def list_flags(main):
    """Return every command, flag and choice, as a user types it."""
    return sorted(
        f"{name} {flag} {choice}".strip()
        for name, command in {"": main, **main.commands}.items()
        for parameter in command.params
        for flag in ("", *(each for each in (*parameter.opts, *parameter.secondary_opts) if each.startswith("-")))
        for choice in (getattr(parameter.type, "choices", ("",)) if flag else ("",))
    )


if __name__ == "__main__":
    flags = list_flags(importlib.import_module(f"{sys.argv[1]}.cli").main)
    json.dump({**describe_api(importlib.import_module(sys.argv[1])), "flags": sorted(set(flags))}, sys.stdout)
