"""Report the keys of overlays that change no page, or whose source has changed."""

from collections.abc import Iterator

from msgspec import UNSET, UnsetType

from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.model.api import Api
from apiglot.model.overlays.effects import find_unused_keys
from apiglot.model.overlays.outdated import iter_patched_keys
from apiglot.model.overlays.overlay import Content, Overlay, index_targets, split_model
from apiglot.model.overlays.patches import to_data
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.model.storage.yaml_reader import join_pointer
from apiglot.model.types import Json
from apiglot.workspace.state import ProjectState

_FOLLOWS = "pages follow the source until you delete its `based_on` entry"
_MERGED = "pages may lack its new items; bring your value up to date, then delete its `based_on` entry"
_STAYS = "review your {}, then delete its `based_on` entry"


def check_overlay_effects(project: ProjectState) -> Iterator[Finding]:
    """Report each key without effect, and each default that goes with a removed value. The overlays must be valid."""
    contents = split_model(project.imported) if project.overlays else {}
    for overlay in project.overlays:
        for pointer, reason in find_unused_keys(overlay, contents[overlay.page]):
            # The last step of a JSON Pointer, without its escapes.
            key = pointer.rpartition("/")[2].replace("~1", "/").replace("~0", "~")
            line = YamlLines(overlay.text).find(pointer)
            yield create_finding("overlay-unused", overlay.where, f"{key} has no effect: {reason}", line=line)
    if any(overlay.file.patch for overlay in project.overlays):
        shown = _index_defaults(project.follow_patches(project.api))
        for name, default in _index_defaults(project.api).items():
            if default is not UNSET and shown.get(name) is UNSET:
                message = f"a patch removes a value in the default of {name}, {default}, so its page shows no default"
                yield create_finding("overlay-default", f"{project.config.paths.model}/overlay", message, path=name)


def _index_defaults(api: Api) -> dict[str, Json | UnsetType]:
    defaults = {f"parameters/{parameter.key}": parameter.default for parameter in api.parameters}
    for owner in api.definitions():
        defaults |= {f"{owner.name}.{field.name}": field.default for field in owner.fields}
    return {owner.name: owner.default for owner in api.definitions()} | defaults


def check_outdated_overlays(project: ProjectState) -> Iterator[Finding]:
    """Report each text, patched key and badge that has an entry in `based_on`."""
    flagged = [overlay for overlay in project.overlays if overlay.file.based_on]
    contents = split_model(project.imported) if flagged else {}
    for overlay in flagged:
        lines = YamlLines(overlay.text)
        for pointer, advice, detail in _iter_outdated(overlay, contents[overlay.page]):
            yield create_finding("overlay-outdated", overlay.where, advice, line=lines.find(pointer), detail=detail)


def _iter_outdated(overlay: Overlay, content: Content) -> Iterator[tuple[str, str, tuple[str, ...]]]:
    """Yield the pointer of each outdated key, with the advice and the source's values."""
    based_on = overlay.file.based_on
    targets = index_targets(content)
    for key in filter(based_on.__contains__, overlay.file.texts):
        previous = " ".join(str(based_on[key].value).split())
        for target in targets.get(key, {}).values():
            if (stated := " ".join(target.description.split())) != previous:
                advice = f"the source description of {key} changed; {_STAYS.format('text')}"
                yield join_pointer(("texts", key)), advice, (f"- {previous}", f"+ {stated}")

    patched_keys = {patched.pointer: patched for patched in iter_patched_keys(overlay.file.patch, to_data(content))}
    badges: dict[str, tuple[str, str]] = {}
    for name, overrides in overlay.file.badges.items():
        badges |= {join_pointer(("badges", name, key)): (name, key) for key in to_data(overrides)}
    for pointer, recorded in based_on.items():
        if patched := patched_keys.get(pointer):
            if not patched.is_outdated(based_on):
                continue
            name = ".".join(patched.location[1::2]) or overlay.page
            change = f"changed the {patched.key} of" if patched.entry else "no longer has"
            effect = _FOLLOWS if patched.follows_source(recorded.value) else _STAYS.format("value")
            effect = _MERGED if patched.is_merged else effect
            yield pointer, f"the source {change} {name}; {effect}", (f"- {recorded}", f"+ {Json(patched.stated)}")
        elif pointer in badges:
            name, key = badges[pointer]
            yield pointer, f"the source changed the {key} of {name}; {_FOLLOWS}", (f"- {recorded}",)
        elif pointer.startswith("/"):
            advice = f"the overlay no longer has {pointer}; delete its `based_on` entry"
            yield join_pointer(("based_on", pointer)), advice, ()
