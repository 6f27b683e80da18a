"""A small API in the manner of Kubernetes, and what a harvest of pages about it gives."""

from collections.abc import Mapping
from typing import Any

from apiglot.harvest.api_index import ApiIndex
from apiglot.harvest.outcomes import Harvester
from apiglot.harvest.pages.layouts import read_page
from apiglot.harvest.storing import rank_candidates
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.pair import collect_api_names
from apiglot.i18n.extraction.messages import extract_api_messages
from apiglot.model.api import Api
from apiglot.sources import InputFile

from tests.sources.build import result, v2

PACKAGE = "io.k8s.api.harbour.v1"
SPEC_TEXTS = {
    "colour": "Colour is the colour of the glass.\n\nPossible enum values:\n"
    ' - `"Red"` warns ships.\n - `"White"` lights the quay.',
    "keeper": "Keeper fills the lantern.",
    "names": "Names are what `lanternNames` has. '*' is all of them.",
    "oil": "Oil is the amount at the start. See https://kubernetes.io/docs/concepts/oil/#amount for details.",
    "shade": "Shade keeps the light away:\n\n* from above\n* from the side",
    "weight": "Weight is given in grams.\n\nIt cannot change.",
}


def _definition(description: str, kind: str = "", **fields: Any) -> dict[str, Any]:
    known = {"x-kubernetes-group-version-kind": [{"group": "harbour.k8s.io", "kind": kind, "version": "v1"}]}
    return {"type": "object", "description": description, "properties": fields, **(known if kind else {})}


def _ref(name: str, description: str) -> dict[str, Any]:
    return {"description": description, "$ref": f"#/definitions/{PACKAGE}.{name}"}


def _fields() -> dict[str, Any]:
    fields: dict[str, Any] = {name: {"type": "string", "description": text} for name, text in SPEC_TEXTS.items()}
    return fields | {"keeper": _ref("LanternKeeper", SPEC_TEXTS["keeper"])}


def _operation(kind: str) -> dict[str, Any]:
    of = {"group": "harbour.k8s.io", "kind": kind, "version": "v1"}
    path = {"name": "name", "in": "path", "type": "string", "required": True, "description": f"name of the {kind}"}
    query = {
        "name": "pretty",
        "in": "query",
        "type": "string",
        "description": "If 'true', then the output is indented.",
    }
    return {
        "get": {
            "operationId": f"read{kind}",
            "description": f"read the specified {kind}",
            "parameters": [path, query],
            "responses": {"200": {"description": "OK", "schema": {"$ref": f"#/definitions/{PACKAGE}.{kind}"}}},
            "x-kubernetes-action": "get",
            "x-kubernetes-group-version-kind": of,
        }
    }


def openapi() -> InputFile:
    """The document of lanterns, their keepers, and buoys."""
    definitions = {
        f"{PACKAGE}.Lantern": _definition(
            "Lantern lights one place.", "Lantern", spec=_ref("LanternSpec", "How it burns.")
        ),
        f"{PACKAGE}.LanternSpec": _definition("LanternSpec says how a lantern burns.", **_fields()),
        f"{PACKAGE}.LanternKeeper": _definition(
            "LanternKeeper is a person.", name={"type": "string", "description": "Name of the keeper."}
        ),
        f"{PACKAGE}.Buoy": _definition("Buoy floats.", "Buoy"),
        "io.k8s.api.garden.v1.LanternKeeper": _definition("LanternKeeper is a plant.", name={"type": "string"}),
    }
    paths = {f"/apis/harbour.k8s.io/v1/{kind.lower()}s/{{name}}": _operation(kind) for kind in ("Lantern", "Buoy")}
    return v2(definitions, paths)


def api() -> Api:
    """The same as a model."""
    return result(openapi()).api


class Harvested:
    """The outcome of some pages, and the translations of each message."""

    def __init__(self, *pages: str, locale: str = "uk", file: str = "page.md") -> None:
        self.api = api()
        harvester = Harvester(
            self.api, extract_api_messages(self.api), CheckContext(locale=locale, names=collect_api_names(self.api))
        )
        index = ApiIndex(self.api)
        self.problems: list[str] = []
        for number, text in enumerate(pages):
            texts, problem = read_page(text, file, index)
            self.problems.append(problem)
            harvester.add_page(f"{number}-{file}", texts)
        self.pages = harvester.finish()
        self.outcomes = [text for page in self.pages for text in page.texts]
        self.found = rank_candidates(self.pages)

    @property
    def taken(self) -> Mapping[str, str]:
        """msgid -> the translation that is proposed."""
        return {key[1]: found[0].msgstr for key, found in self.found.items() if found[0].previous or not found[0].doubt}

    @property
    def states(self) -> Mapping[str, str]:
        """What a page calls a text -> what became of it."""
        return {outcome.label: outcome.state for outcome in self.outcomes}

    def why(self, label: str) -> str:
        return next(outcome.why for outcome in self.outcomes if outcome.label == label)


def new_layout(*rows: tuple[str, str], kind: str = "LanternSpec", lead: str = "") -> str:
    """A page of kubernetes.io with a table of fields: (name, cell)."""
    cells = "\n".join(
        f"    <tr>\n      <td><code>{name}</code>&nbsp;<strong>*</strong><br/><em>string</em></td>\n"
        f"      <td>{text}</td>\n    </tr>"
        for name, text in rows
    )
    return (
        '---\napi_metadata:\n  apiVersion: "harbour.k8s.io/v1"\n  import: "k8s.io/api/harbour/v1"\n  kind: "Lantern"\n'
        'title: "Lantern"\n---\n\n`apiVersion: harbour.k8s.io/v1`\n\n`import "k8s.io/api/harbour/v1"`\n\n'
        f"## {kind} {{#{kind}}}\n\n{lead}\n\n---\n\n<table>\n"
        f"  <thead><tr><th>Поле</th><th>Опис</th></tr></thead>\n  <tbody>\n{cells}\n  </tbody>\n</table>\n"
    )
