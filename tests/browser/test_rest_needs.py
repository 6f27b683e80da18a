"""The end of a request's panel names what the reader must supply for the choices that it shows."""

from playwright.sync_api import expect

from tests.browser.accessibility import barriers
from tests.browser.rest_controls import read
from tests.browser.rest_sites import serving_document
from tests.rest.bodies import STRING
from tests.rest.operations import WARNING, describe
from tests.rest.shed import ENCODE, ENCODE_QUERY, PREFIX, describe_shed

LINE = "Environment variables to set:"


def test_the_variables_and_the_scheme_follow_the_choices(tabs, tmp_path):
    document = describe_shed()
    document["security"].append({"Link": []})
    document["components"]["securitySchemes"]["Link"] = {"type": "apiKey", "in": "query", "name": "key"}
    with serving_document(document, tmp_path) as address, tabs.lent(address) as tab:
        page = tab.open("en/reference/operations/shed/")
        first, panel = page.locator(".request-panel").all()

        def read_needs():
            return " ".join(read(panel.locator(".needs")).split())

        assert read_needs() == f"{LINE} APISERVER, ID, AUTHORIZATION {ENCODE} Key {PREFIX}"
        assert read(first).count(PREFIX) == read(first).count(LINE) == 1
        assert barriers(page) == []

        panel.get_by_label("Authentication").select_option("Login")
        panel.get_by_label("Media type").select_option("multipart/form-data")
        panel.get_by_label("Server").fill("shed.example")
        assert read_needs() == f"{LINE} ID, API_USER, API_PASSWORD, PHOTO {ENCODE} Login Use your member number."

        page.context.grant_permissions(["clipboard-read", "clipboard-write"])
        panel.locator(".sample:not([hidden]) .command [data-clipboard-target]").click()
        assert page.evaluate("navigator.clipboard.readText()").endswith('-F "photo=@\\"$PHOTO\\""')

        panel.get_by_label("Authentication").select_option("Link")
        assert read_needs() == f"{LINE} ID, KEY, PHOTO {ENCODE} {ENCODE_QUERY} KEY"
        expect(first).to_contain_text('"https://shed.example/v1/tools" \\ -G --data-urlencode "key=$KEY"')
        assert ENCODE_QUERY not in read(first)
        panel.get_by_role("tab", name="Python").click()
        assert read_needs() == f"{LINE} ID, KEY, PHOTO"
        page.emulate_media(media="print")
        expect(page.locator(".in-query:visible")).to_have_text(f"{ENCODE_QUERY} KEY")
        page.emulate_media(media="screen")

        panel.get_by_label("Authentication").select_option("None")
        assert not first.locator(".needs").is_visible()
        page.emulate_media(media="print")
        assert read(page.locator(".needed").last) == f"{LINE} ID, PHOTO"
        assert read(page.locator(".url-encoding:visible")) == ENCODE
        assert tab.troubles == []


def test_a_link_into_a_long_page_shows_the_warning_and_the_example_of_a_variable(tabs, tmp_path):
    document = describe("put", STRING)
    (item,) = document["paths"].values()
    document["paths"] = {f"/plans{number}/{{code}}": item for number in range(10)}
    with serving_document(document, tmp_path) as address, tabs.lent(address) as tab:
        page = tab.open("en/reference/operations/club/#put-plans5-code")
        panel = page.locator(".request-panel").nth(5)

        expect(page.locator("#put-plans5-code")).to_be_in_viewport()
        expect(panel.get_by_text(WARNING)).to_be_in_viewport()
        expect(panel.locator(".needs > p:visible")).to_have_text([f"{LINE} CODE (for example, basic)", ENCODE])
        panel.get_by_role("tab", name="Python").click()
        expect(panel.locator(".needs > p:visible")).to_have_text([f"{LINE} CODE (for example, basic)"])
        expect(page.locator(".request-panel:visible")).to_have_count(10)
        assert tab.troubles == []
