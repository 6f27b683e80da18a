"""A REST type keeps its author's name, at the URLs and anchors that come from its last segment."""

import json
import re

import lxml.html
import pytest
from apiglot.document.structure.outline import build_outline
from apiglot.model.views.idioms import resolve_idioms

from tests.guest import hosts
from tests.i18n.projects import invoke, run
from tests.rest.pages import OK, create_writer, describe_api, json_body, ref, render, text_of
from tests.sources import build
from tests.support.small_sources import write
from tests.support.uncached import render_all

STRING = {"type": "string"}


def describe_object(**fields):
    return {"type": "object", "properties": fields or {"id": STRING}}


def describe_chats(**more):
    payment = {"oneOf": [describe_object(card=STRING), describe_object(iban=STRING)]}
    mapping = {"chat": ref("Chat.jsonld")["$ref"], "order": ref("com.acme.Order")["$ref"]}
    schemas = {
        "Chat.jsonld": describe_object(meta=describe_object(), payment=payment, mood=ref("Chat.mood")),
        "Chat.mood": {"type": "string", "enum": ["calm", "wild"]},
        "Book.jsonld": describe_object() | {"deprecated": True},
        "Omit_User.password_": describe_object(),
        "com.acme.Order": describe_object(),
        "Item": {
            "oneOf": [ref("Chat.jsonld"), ref("Book.jsonld"), ref("com.acme.Order")],
            "discriminator": {"propertyName": "type", "mapping": mapping},
        },
    }
    responses = {"200": json_body(ref("Omit_User.password_"))}
    operation = {"tags": ["chats"], "requestBody": json_body(ref("Item")), "responses": responses}
    return describe_api({"/c": {"post": operation}}, schemas | more)


@pytest.mark.parametrize(
    ("whole", "short"),
    [
        ("Chat.jsonld User-user.read User.jsonld-user.read Book.BookInput.jsonld", ""),
        ("Omit_User.password_ Record_string.Fare_ Pick_User.id-or-name_", "Models.User"),
        ("Ferry.Page`1[Ferry.Trip] Ferry.Page`1[Ferry.Trip[]] Ferry.Pair<Ferry.Trip,List<Ship>>", "Ferry.Page[Trip]"),
        ("Page«com.acme.Trip» main.Page[main.Trip] Page(Ferry.Trip) main.Reply{data=main.Trip}", "main.Trip"),
        ("Book.JsonPatch Book.jsonld", ""),
        ("Book.JsonPatch invoice.paid", "Book invoice"),
        ("checkout.session billing_portal.session checkout.item", ""),
        ("Pet_v1.0 pet-2.1 Книга.jsonld", ""),
        ("", "com.acme.Order com.acme.billing.Order acme.v1.Book acme.v1.Book.Status"),
        ("", "Acme.Models.Order Acme.Models.Order.Line Acme.Models.iPhone Acme"),
        ("", "main.loginRequest main.user admin.loginRequest github_com_a_handler.createOrder"),
        ("", "MyShop_internal_handler.createOrder microsoft.graph.user microsoft.graph.security.user"),
        ("", "Azure.Core.uuid Common.uuid Common.Error"),
    ],
)
def test_only_a_package_is_left_out(whole, short):
    names = f"{whole} {short}".split()
    schemas = {name: STRING if name.endswith("uuid") else describe_object() for name in names}

    api = resolve_idioms(build.api(build.v3(schemas)))

    shown = {definition.name: definition.display_name for definition in api.definitions()}
    assert shown == {name: name if name in whole.split() else name.rpartition(".")[2] for name in names}
    assert resolve_idioms(api) == api


def test_links_inline_types_scalars_and_discriminators_have_the_dotted_name():
    document = describe_chats()

    chat = render(document, "definitions/chat-jsonld")
    operations = render(document, "operations/chats")

    headings = [(heading.get("id"), text_of(heading)) for heading in chat.xpath("//h1 | //h2")]
    assert headings == [
        ("jsonld-chat", "Chat.jsonld"),
        ("jsonld", "Fields"),
        ("jsonld.meta", "Chat.jsonld.meta"),
        ("jsonld.payment.option1", "Chat.jsonld.payment (card)"),
        ("jsonld.payment.option2", "Chat.jsonld.payment (iban)"),
    ]
    assert "Chat.mood (string)" in text_of(chat)
    assert "Package" not in text_of(chat)
    assert "Package acme" in text_of(render(document, "definitions/order"))
    assert {"post-c-body-options-jsonld", "post-c-body-options-jsonld~2"} <= set(operations.xpath("//@id"))
    for path, source in render_all(create_writer(document)).items():
        visible = re.sub(r"\]\([^)]*\)|\{[^}]*\}|<[^>]*>", "", source).replace("\\", "")
        assert not re.findall(r"(?<![.\w])(?:jsonld|password_)", visible), path


def test_a_subpage_keeps_its_url_and_anchor():
    options = [describe_object(**{f"{name}{n}": STRING for n in range(60)}) | {"title": name} for name in "ab"]
    api = resolve_idioms(build.api(build.v3({"Chat.jsonld": {"oneOf": options}})))

    pages = [page for page in build_outline(api, max_page_size=60_000).pages if page.template == "split.md.j2"]

    assert [(page.src_uri, page.former_anchor) for page in pages] == [
        ("reference/definitions/jsonld/jsonld~20~28a~29.md", "jsonld-jsonld-a")
    ]


@pytest.mark.slow
def test_the_site_keeps_the_anchors_of_titles_and_queries_take_both_names(tmp_path):
    write(tmp_path, {"api.json": json.dumps(describe_chats(**{"Pick_Prisma._36_User_": describe_object()}))})
    project = tmp_path / "project"
    invoke("init", project, tmp_path / "api.json", "--locales", "en")

    run(project, "build", "--strict")

    folder = project / "site/en/reference/definitions"
    for slug, anchor, title in (
        ("chat-jsonld", "jsonld-chat", "Chat.jsonld"),
        ("book-jsonld", "jsonld-book", "Book.jsonld"),
        ("password_", "password_", "Omit_User.password_"),
        ("mood", "mood_1", "Chat.mood"),
    ):
        page = lxml.html.parse(folder / slug / "index.html").getroot()
        assert text_of(page.xpath("//h1[@id=$id]", id=anchor)[0]).startswith(title)
        ids = page.xpath("//article//@id")
        assert len(ids) == len(set(ids))
        assert title in map(text_of, page.find_class("md-nav__link--active"))
    assert 'id="_36_user_"' in (folder / "_36_user_/index.html").read_text(encoding="utf-8")
    assert run(project, "explain", "password_.id") == run(project, "explain", "Omit_User.password_.id")


@pytest.mark.slow
def test_the_diff_has_the_dotted_names_and_a_new_label_is_no_change(tmp_path):
    def describe(target, **more):
        schemas = {name: describe_object() for name in ("Book.JsonPatch", "Chat.jsonld")}
        schemas |= {"Chat.kind": STRING, "User.read": describe_object(to=ref(target))}
        return json.dumps(describe_api({"/c": {"get": {"responses": OK}}}, schemas | more))

    write(tmp_path, {"a.json": describe("Chat.kind"), "b.json": describe("Chat.jsonld", Book=STRING)})

    text = invoke("diff", tmp_path / "a.json", tmp_path / "b.json", "--fail-on", "none")

    assert "The type of User.read.to changed from Chat.kind to Chat.jsonld" in text
    assert not re.search(r"JsonPatch.*\[[a-z-]+ \w{12}\]", text)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("output", "file", "slugs"),
    [
        ("api", "api/definitions/chat-jsonld.md", {"jsonld-chat", "jsonldmeta", "jsonldpayment-card"}),
        ("api", "api/definitions/mood.md", {"mood", "mood-1"}),
        ("api.md", "api.md", {"jsonld-book", "jsonld", "jsonld-1", "jsonldmeta", "password_", "password_-1"}),
    ],
)
def test_the_markdown_export_keeps_the_slugs_of_the_short_names(tmp_path, output, file, slugs):
    write(tmp_path, {"api.json": json.dumps(describe_chats())})
    options = ["--single-file"] if output == file else []

    invoke("generate", tmp_path / "api.json", "--format", "markdown", "--output", tmp_path / output, *options)

    ids = re.findall(r'<a id="([^"]+)"', (tmp_path / file).read_text(encoding="utf-8"))
    assert slugs <= set(ids)
    assert len(ids) == len(set(ids))


@pytest.mark.slow
def test_an_embedded_reference_keeps_the_anchors_of_titles(tmp_path):
    settings = "site_name: Chats\nplugins: [apiglot: {sources: [api.json]}]\n"
    home = "# Home\n\n::: apiglot Chat.jsonld.meta\n\n::: apiglot mood\n"
    write(tmp_path, {"api.json": json.dumps(describe_chats()), "mkdocs.yml": settings, "docs/index.md": home})

    hosts.run(tmp_path, "mkdocs", "build", "--strict")

    for slug, anchor in (("chat-jsonld", "jsonld-chat"), ("password_", "password_"), ("mood", "mood~2")):
        page = lxml.html.parse(tmp_path / f"site/reference/definitions/{slug}/index.html")
        assert page.xpath("//h1/@id") == [anchor]
    assert lxml.html.parse(tmp_path / "site/index.html").xpath("//h2[@data-apiglot]/@id") == ["jsonldmeta", "mood~2"]
