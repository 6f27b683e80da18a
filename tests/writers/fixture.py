"""An API that has every kind of fact, and the outputs made from it."""

import re
from functools import cache

import lxml.html
import markdown
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import localize
from apiglot.document.structure.outline import build_outline
from apiglot.document.structure.shared_parameters import PARAMETERS
from apiglot.i18n.translations import Translations
from apiglot.model.api import (
    BadgeOverrides,
    Body,
    CodeSample,
    Credential,
    Discriminator,
    DocumentedValue,
    Example,
    Keywords,
    Link,
    PrinterColumn,
    Release,
    ReleaseChange,
    RequiredSet,
    ScaleSubresource,
    SecurityScheme,
    Server,
    Source,
    Tag,
    Union,
    Validation,
)
from apiglot.model.types import Json, parse_type
from apiglot.record import Record
from apiglot.writers.exports.export import export_files
from apiglot.writers.pages.mkdocs import MkDocsWriter
from apiglot.writers.pages.plain_markdown import strip_front_matter, to_plain_markdown
from apiglot.writers.templates import create_environment
from markdown_it import MarkdownIt
from msgspec.structs import astuple, replace

from tests.document.builders import TEMPLATES, api, common, definition, field, operation, parameter, resource, response
from tests.support.uncached import render_all

RULE = Validation(
    rule="self != 13",
    message="An unlucky number. Avoid it.",
    message_expression="'got ' + string(self)",
    reason="FieldValueForbidden",
    field_path=".luck",
    optional_old_self=True,
)
SPEC = definition(
    "g.v1.KettleSpec",
    field("base", "shared.v1.Base", required=True, description="Where it sits."),
    field("colour", enum=(Json("crimson"), Json("teal")), default=Json("teal"), example=Json("crimson"), nullable=True),
    field(
        "descaler",
        enum=(Json("citric"), Json("acetic")),
        values=(DocumentedValue(value=Json("citric"), title="Lemon", description="Smells better."),),
        discriminator=Discriminator(field="acid", mapping=(("weak", "shared.v1.Base"),)),
    ),
    field(
        "extras",
        "map[string]any",
        map_type="atomic",
        min_properties=2,
        max_properties=19,
        preserve_unknown_fields=True,
        embedded_resource=True,
    ),
    field(
        "heat",
        "integer",
        title="Heating power",
        examples=(Example(value=Json(42)), Example(description="For green tea.", value=Json(81))),
        minimum=11,
        exclusive_minimum=True,
        maximum=97,
        exclusive_maximum=True,
        multiple_of=3,
        go_type="Wattage",
        validations=(RULE,),
    ),
    field("spout", deprecated=True, sunset="2031-06-01"),
    field("label", min_length=4, max_length=61, pattern="^kx+$", read_only=True, deprecated=True, since="2.0"),
    field(
        "lid", "g.v1.Lid", description="Keeps the steam in.", badges=BadgeOverrides(stage="alpha", feature_gate="Lids")
    ),
    field("mode", description='How it heats.\n\nPossible enum values:\n - `"Gentle"` takes its time'),
    field("retries", "integer", description="How often heating is retried. Defaults to 37."),
    field(
        "spouts",
        "[]object",
        min_items=1,
        max_items=7,
        unique_items=True,
        list_type="map",
        list_map_keys=("side",),
        patch_strategy="merge",
        patch_merge_key="angle",
        items=Keywords(description="One opening.", max_properties=23),
    ),
    field("waterTankName", description="The name of the WaterTank that fills it. This field is immutable."),
    description="The desired behaviour.\n\n- boils quickly\n- stays warm",
    unions=(Union(discriminator="mode", fields=(("heat", "Hot"), ("lid", "Shut"))),),
    required_sets=(RequiredSet(rule="at-least-one", members=(("base",), ("label",))),),
    other_rules=(Json({"not": {"enum": ["rusty"]}}),),
)
_PATH = "/apis/g.example.org/v1/kettles"
_CHANGED = {"type": SPEC.name, "page": "g.v1.Kettle", "kind": "g.example.org/v1 Kettle"}
KETTLE = resource(
    "Kettle",
    definition("g.v1.Kettle", field("spec", SPEC.name), description="A Kettle boils water. It whistles."),
    SPEC,
    definition(
        "g.v1.Lid",
        field("hinge", description="Lets it swing. " * 20),
        description="A cover.",
        bases=("shared.v1.Base",),
    ),
    go_import="example.org/kitchen/v1",
    short_names=("ktl",),
    categories=("appliances",),
    storage=True,
    conversion="Webhook",
    deprecated=True,
    deprecation_warning="Switch to a samovar.",
    printer_columns=(
        PrinterColumn(name="Hue", type="string", json_path=".spec.colour", description="Its paint.", priority=1),
    ),
    selectable_fields=(".spec.mode",),
    status_subresource=True,
    scale_subresource=ScaleSubresource(spec_replicas_path=".spec.cups", status_replicas_path=".status.cups"),
    unserved_versions=("v0",),
    example="apiVersion: g.example.org/v1\nkind: Kettle\nmetadata: {name: breakfast}",
    links=(Link(text="Descaling guide", url="https://example.org/descale"),),
    path_badges=(("spec.base.cord", BadgeOverrides(immutable=True, default=Json("coiled"))),),
    operations=(
        operation(
            "post",
            "POST",
            _PATH,
            "dryRun",
            description="Puts one on the stove.",
            body=Body(type=parse_type("g.v1.Kettle"), required=True),
            responses=(response("201", "It is on.", "g.v1.Kettle"),),
        ),
        operation(
            "patch",
            "PATCH",
            _PATH + "/{name}",
            "dryRun",
            consumes=("application/merge-patch+json",),
            body=Body(type=parse_type("object"), description="The dents."),
        ),
        operation("watchlist", "GET", "/apis/g.example.org/v1/watch/kettles", deprecated=True),
    ),
)
API = api(
    resource("Kettle", definition("g.v2.Kettle", field("waterTankName")), version="v2"),
    KETTLE,
    resource(
        "WaterTank",
        definition("g.v1.WaterTank", field("base", "shared.v1.Base"), description="Deprecated: use the tap."),
    ),
    common=(
        common(
            definition("shared.v1.Base", field("cord", max_length=8), description="A heated plate."),
            group="shared",
            version="v1",
        ),
        common(
            definition("shared.v1.Volts", type=parse_type("integer"), description="A voltage.", deprecated=True),
            package="physics.v1",
        ),
    ),
    parameters=(parameter("dryRun", description="Only pretends. " + "No water is heated at all. " * 4, max_length=29),),
    standalone_operations=(
        operation("", "GET", "/version/", description="Reports the build."),
        operation(
            "",
            "GET",
            "/tea",
            tag="Brewing",
            source="tea",
            summary="Pour a cup",
            servers=("https://tea.example.org",),
            security=((Credential(scheme="caddy", scopes=("sip",)),),),
            code_samples=(CodeSample(language="Python", label="With the teapot library", code="teapot.pour()"),),
            responses=(
                replace(
                    response("200", "A full cup."),
                    headers=(field("X-Strength", description="Minutes of steeping."),),
                    examples=(Example(name="assam", media_type="application/json", value=Json({"malty": True})),),
                ),
            ),
        ),
    ),
    sources=(
        Source(
            name="tea",
            format="openapi-v3",
            title="Tea room",
            description="Serves all day.",
            license=("MIT",),
            servers=(Server(url="https://tea.example.org", description="The counter."),),
            security_schemes=(
                SecurityScheme(
                    name="caddy",
                    type="apiKey",
                    location="header",
                    parameter="X-Caddy",
                    description="Ask at the counter.",
                ),
            ),
            tags=(Tag(name="Brewing", description="Leaves and water."),),
        ),
    ),
    releases=(
        Release(
            name="2.0",
            base="1.9",
            changes=(
                ReleaseChange(
                    rule="field-removed",
                    level="error",
                    field="whistle",
                    label="KettleSpec.whistle",
                    base="string",
                    used_by=2,
                    **_CHANGED,
                ),
                ReleaseChange(
                    rule="type-changed",
                    level="error",
                    field="heat",
                    label="KettleSpec.heat",
                    base="string",
                    revision="integer",
                    **_CHANGED,
                ),
                ReleaseChange(
                    rule="description-changed",
                    level="note",
                    field="base",
                    label="KettleSpec.base",
                    base="Where it rests.",
                    revision="Where it sits.",
                    **_CHANGED,
                ),
                ReleaseChange(
                    rule="field-added",
                    level="info",
                    field="lid",
                    label="KettleSpec.lid",
                    revision="g.v1.Lid",
                    **_CHANGED,
                ),
                ReleaseChange(
                    rule="description-changed",
                    level="note",
                    label="operation",
                    base="Needs a cup.",
                    revision="Needs a mug.",
                    used_by=12,
                ),
            ),
        ),
    ),
)
PAGE = "reference/g/kettle-v1.md"
FORMATS = ("site", "copy", "markdown", "hugo")
_SNIPPET = re.compile(r'^( *)--8<-- "\w+/([^":]+)[:\d]*"', re.MULTILINE)
_EXTENSIONS = [
    "attr_list",
    "def_list",
    "tables",
    "admonition",
    "toc",
    "pymdownx.superfences",
    "pymdownx.details",
    "pymdownx.highlight",
]


@cache
def outline(*, split=False):
    return build_outline(API, max_page_size=5_000) if split else build_outline(API)


def document_of(source, translations=None):
    translations = translations or Translations("en")
    return localize(source, LocaleTranslations(translations, translations.locale))


def walk(node):
    """Yield a node and all records below it."""
    if isinstance(node, Record):
        yield node
        node = astuple(node)
    if isinstance(node, tuple):
        for child in node:
            yield from walk(child)


def render(document, form, *overrides):
    """Return the Markdown of each page by `src_uri`, with partials included."""
    jinja = create_environment((*overrides, TEMPLATES), document.locale.translations)
    paths = [page.src_uri for page in document.pages]
    if form == "copy":
        files = {
            f"{document.locale.folder}/{path}": text for path, text in render_all(MkDocsWriter(document, jinja)).items()
        }
        pages = {path: strip_front_matter(files[f"{document.locale.folder}/{path}"]) for path in paths}
        return {
            path: to_plain_markdown(pages[path], path, lambda each: each.select(files[each.path])) for path in paths
        }
    if form != "site":
        paths = [path for path in paths if path != PARAMETERS]
        return dict(zip(paths, export_files(form, document, "kind", jinja).values(), strict=True))
    files = render_all(MkDocsWriter(document, jinja))
    return {path: _SNIPPET.sub(lambda match: match[1] + files[match[2]].rstrip(), files[path]) for path in paths}


@cache
def to_html(text, form):
    """Parse a page with the kind of Markdown engine that its format is for."""
    if form == "site":
        html = markdown.markdown(
            text.split("---\n", 2)[2],
            extensions=_EXTENSIONS,
            extension_configs={"pymdownx.highlight": {"use_pygments": False}},
        )
    else:
        html = MarkdownIt("commonmark").enable("table").render(re.sub(r'\{\{< ref "([^"]*)" >\}\}', r"\1", text))
    return lxml.html.document_fromstring(html)
