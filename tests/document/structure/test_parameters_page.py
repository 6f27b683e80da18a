"""The page of the query parameters that operations share."""

from apiglot.document.structure.outline import build_outline
from apiglot.document.structure.shared_parameters import PARAMETERS
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.translations import Translations

from tests.document.builders import api, operation, pages, parameter, resource
from tests.writers.fixture import document_of, render, to_html


def test_the_most_used_wording_comes_first():
    keys = {"Ash": "limit", "Elm": "limit-a", "Fir": "limit-b", "Oak": "limit-b"}
    kinds = [resource(kind, operations=(operation("list", "GET", f"/{kind}", key),)) for kind, key in keys.items()]
    parameters = tuple(parameter("limit", key, description=key) for key in sorted(set(keys.values())))

    (limit,) = pages(api(*kinds, parameters=parameters))[PARAMETERS].entries

    assert [each.entry.anchor for each in limit.shared_wordings] == ["limit-b", "limit", "limit-a"]


def test_the_wording_of_a_single_operation_is_only_linked():
    keys = {"/bills": "q", "/orders": "q", "/coupons": "q.coupons"}
    operations = tuple(operation("", "GET", path, key, tag="Shop") for path, key in keys.items())
    parameters = (parameter("q", description="A number."), parameter("q", "q.coupons", description="A code."))
    catalog = Catalog(domain="common", locale="uk", entries=(PoEntry(msgid="A code.", msgstr="Код."),))
    outline = build_outline(api(standalone_operations=operations, parameters=parameters))
    document = document_of(outline, Translations("uk", [catalog]))

    built_in = to_html(render(document, "site")[PARAMETERS], "site")

    assert "q.coupons" in built_in.xpath("//a/@id")
    assert "Код." not in built_in.text_content()
    (page,) = (each for each in document.pages if each.src_uri == PARAMETERS)
    assert "Код." not in [each.text for each in document.iter_texts(page)]
