"""Small APIs, and their pages, for the tests of pages."""

from functools import cache
from pathlib import Path
from typing import Any

from apiglot.bundled import bundled_path
from apiglot.config import ConfigFile
from apiglot.document import phrases
from apiglot.document.fields.details import build_details
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import localize
from apiglot.document.nodes import Entry, OperationSection, Outline, Page, Phrase, ResourcePage, Section
from apiglot.document.structure.outline import build_outline
from apiglot.i18n.translations import Translations
from apiglot.kubernetes.badges.deciding import BadgeResolver
from apiglot.model.api import Api, CommonDefinition, Definition, Field, Operation, Parameter, Resource, Response
from apiglot.model.types import parse_type
from apiglot.sources import InputFile, import_documents
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.mkdocs import MkDocsWriter
from apiglot.writers.templates import create_environment

from tests.support.uncached import render_all

ROOT = Path(__file__).parents[2]
SPECS = ROOT / "tests" / "specs"
TEMPLATES = ROOT / "templates"


@cache
def imported(name: str) -> Api:
    """The API of a file under tests/specs/."""
    return import_documents([InputFile(name=name, source="spec", data=(SPECS / name).read_bytes())]).api


def outline_of(name: str) -> Outline:
    """The outline of a file under tests/specs/, made anew."""
    return build_outline(imported(name))


@cache
def orchard() -> Outline:
    """The outline of a document that has every trait of a page."""
    return outline_of("orchard.yaml")


def field(name: str, type: str = "string", **stated: Any) -> Field:  # noqa: A002 - OpenAPI's own word
    return Field(name=name, type=parse_type(type), **stated)


def definition(name: str, *fields: Field, **stated: Any) -> Definition:
    return Definition(name=name, fields=fields, **stated)


def resource(kind: str, *definitions: Definition, **stated: Any) -> Resource:
    """A kind of a group `g.example.org`, with a definition of its own where none is given."""
    given = {"group": "g.example.org", "version": "v1", "plural": f"{kind.lower()}s", "scope": "Cluster"} | stated
    return Resource(kind=kind, definitions=definitions or (definition(f"g.{given['version']}.{kind}"),), **given)


def common(*definitions: Definition, **stated: Any) -> CommonDefinition:
    return CommonDefinition(definitions=definitions, **stated)


def operation(action: str, method: str, path: str, *parameters: str, **stated: Any) -> Operation:
    """An operation with the answer that each has."""
    stated = {"responses": (Response(code="200", description="OK"),)} | stated
    return Operation(id=f"{method}-{path}", action=action, method=method, path=path, parameters=parameters, **stated)


def parameter(name: str, key: str = "", location: Any = "query", **stated: Any) -> Parameter:
    return Parameter(key=key or name, name=name, location=location, type=parse_type("string"), **stated)


def response(code: str, description: str, type: str = "") -> Response:  # noqa: A002 - OpenAPI's own word
    return Response(code=code, description=description, type=parse_type(type) if type else None)


def api(*resources: Resource, **stated: Any) -> Api:
    return Api(resources=resources, **stated)


def pages(of: Api, settings: ConfigFile | None = None, **options: Any) -> dict[str, Page]:
    """The pages of an API by address."""
    return {page.src_uri: page for page in build_outline(of, settings, **options).pages}


def kind_page(of: Resource, *others: Any, **stated: Any) -> ResourcePage:
    """The page of one kind of an API."""
    found = [page for page in build_outline(api(of, *others, **stated)).pages if isinstance(page, ResourcePage)]
    return next(page for page in found if page.gvk == of.gvk)


def list_delete_notes(model: Api, kind: str) -> dict[str, list[str]]:
    """The msgids of the notes of a kind's DELETE operations, by their anchors, except that about kubectl's RBAC."""
    (page,) = (page for page in build_outline(model).pages if isinstance(page, ResourcePage) and page.gvk.kind == kind)
    deletes = [section for section in page.operations if section.method == "DELETE"]
    rbac = phrases.RBAC_FOR_KUBECTL.msgid
    return {section.anchor: [note.msgid for note in section.notes if note.msgid != rbac] for section in deletes}


def entries(of: OperationSection, label: Phrase | None = None) -> tuple[Entry, ...]:
    """What a request carries under a label, or under any."""
    return tuple(entry for group in of.groups if label in {None, group.label} for entry in group.entries)


def section_of(*definitions: Definition) -> Section:
    """The last type of a page."""
    return kind_page(resource("Thing", definition("g.v1.Thing"), *definitions)).sections[-1]


def rendered(
    of: Outline,
    *,
    locale: str = "en",
    translations: Translations | None = None,
    folders: tuple[Path, ...] = (TEMPLATES,),
    **more: Any,
) -> dict[str, str]:
    """Path -> Markdown of every page and partial."""
    shared = LocaleTranslations(translations or Translations(locale), locale, **more)
    return render_all(MkDocsWriter(localize(of, shared), create_environment(folders, shared.translations)))


def details_of(subject):
    badges = BadgeResolver(Api())
    if isinstance(subject, Definition):
        return build_details(subject, badges.for_definition(subject))
    if isinstance(subject, Parameter):
        return build_details(subject, badges.for_parameter(subject))
    return build_details(subject, badges.for_field(subject, definition("g.v1.Owner", subject)))


@cache
def bundled() -> Outline:
    return ProjectState(bundled_path()).outline
