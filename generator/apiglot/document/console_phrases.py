"""The labels of the API console's form, for the languages that Scalar is not translated into.

Each key is a path in Scalar's `localization.translations`. Rarely seen labels are left out, and stay English.
"""

from collections.abc import Callable

from apiglot.config import language_of
from apiglot.document.nodes import Phrase
from apiglot.document.phrases import AUTHENTICATION, CONSOLE, NP_

_SCALAR_LANGUAGES = frozenset({"ar", "de", "en", "es", "fr", "pt", "ru", "zh"})

LABELS: dict[Phrase, tuple[str, ...]] = {
    CONSOLE: ("apiClient.modalClientContainer.label",),
    AUTHENTICATION: ("apiClient.requestBlock.authentication",),
    # Translators: a button that opens the form of a request
    NP_("console", "Test Request"): ("operation.testRequest",),
    # Translators: a button that sends an HTTP request
    NP_("console", "Send"): ("apiClient.addressBar.send",),
    # Translators: a button that sends an HTTP request
    NP_("console", "Send Request"): ("apiClient.responseEmpty.sendRequest",),
    # Translators: the name of the button Send, for screen readers
    NP_("console", "Send {method} request to {url}"): ("apiClient.addressBar.sendRequest",),
    # Translators: a button that closes the form of a request
    NP_("console", "Close"): ("apiClient.header.closeClient",),
    # Translators: a button beside the URL of a request
    NP_("console", "Copy URL"): ("apiClient.addressBar.copyUrl",),
    # Translators: a tab that shows every part of a request or response
    NP_("console", "All"): ("apiClient.sectionFilter.all",),
    # Translators: a narrow tab with the credentials of a request
    NP_("console", "Auth"): ("apiClient.sectionFilter.auth",),
    # Translators: a heading above the values in the path of a request
    NP_("console", "Path parameters"): ("apiClient.requestBlock.variables",),
    # Translators: a narrow tab with the values in the path of a request
    NP_("console", "Path"): ("apiClient.sectionFilter.variables",),
    # Translators: a tab or heading: HTTP cookies
    NP_("console", "Cookies"): (
        "apiClient.requestBlock.cookies",
        "apiClient.sectionFilter.cookies",
        "apiClient.responseCookies.cookies",
    ),
    # Translators: a tab or heading: HTTP headers
    NP_("console", "Headers"): ("apiClient.requestBlock.headers", "apiClient.sectionFilter.headers"),
    # Translators: a narrow tab with the query parameters of a request
    NP_("console", "Query"): ("apiClient.sectionFilter.query",),
    # Translators: a heading in the form of a request
    NP_("console", "Query Parameters"): ("apiClient.requestBlock.queryParameters",),
    # Translators: a tab or heading: the data that an HTTP request or response carries
    NP_("console", "Body"): (
        "apiClient.sectionFilter.body",
        "apiClient.responseBlock.body",
        "apiClient.requestBodyStructured.body",
        "apiClient.responseBodyStreaming.body",
        "apiClient.responseBodyVirtual.body",
    ),
    # Translators: a heading in the form of a request
    NP_("console", "Request Body"): ("apiClient.requestBlock.requestBody",),
    # Translators: shown in place of the data of a request
    NP_("console", "No Body"): ("apiClient.requestBody.noBody", "apiClient.requestBody.none"),
    # Translators: a button that chooses a file to upload
    NP_("console", "Select File"): ("apiClient.requestBody.selectFile", "apiClient.requestTableRow.selectFile"),
    # Translators: a tab that shows a body as a table of fields
    NP_("console", "Form"): ("apiClient.requestBodyViewToggle.form",),
    # Translators: a tab that shows a body as plain text
    NP_("console", "Raw"): ("apiClient.requestBodyViewToggle.raw", "apiClient.responseBodyToggle.raw"),
    # Translators: a tab that shows a response as a browser would
    NP_("console", "Preview"): ("apiClient.responseBodyToggle.preview",),
    # Translators: a heading above the request as a command or program
    NP_("console", "Code Snippet"): ("apiClient.requestCodeSnippet.codeSnippet",),
    # Translators: the name of a parameter, header or API key
    NP_("console", "Name"): (
        "apiClient.requestTable.key",
        "apiClient.requestTableRow.key",
        "apiClient.requestAuthTab.name",
    ),
    # Translators: the value of a parameter, header or API key
    NP_("console", "Value"): (
        "apiClient.requestTable.value",
        "apiClient.requestTableRow.value",
        "apiClient.requestAuthTab.value",
        "apiClient.dataTableInputSelect.value",
    ),
    # Translators: marks a value or a credential that a request needs
    NP_("console", "Required"): (
        "apiClient.authSelector.required",
        "apiClient.codeInput.required",
        "apiClient.codeInputLite.required",
    ),
    # Translators: marks a credential that a request does not need
    NP_("console", "Optional"): ("apiClient.authSelector.optional",),
    # Translators: a button that removes values or credentials
    NP_("console", "Clear"): ("apiClient.requestParams.clear", "apiClient.oauth2.clear"),
    # Translators: a button that stops a request
    NP_("console", "Cancel"): (
        "apiClient.responseLoadingOverlay.cancel",
        "apiClient.responseBodyStreaming.cancel",
        "apiClient.requestAuthTab.cancel",
    ),
    # Translators: a menu of the ways to authenticate
    NP_("console", "Select Auth Type"): ("apiClient.authSelector.selectType",),
    # Translators: that menu after a choice; {type} is the name of a security scheme
    NP_("console", "Scheme: {type}"): ("apiClient.authSelector.selectedType",),
    # Translators: shown in place of the credentials of a request
    NP_("console", "No authentication selected"): ("apiClient.requestAuthDataTable.noauthenticationSelected",),
    # Translators: a field for logging in
    NP_("console", "Username"): ("apiClient.requestAuthTab.username", "apiClient.oauth2.username"),
    # Translators: a field for logging in
    NP_("console", "Password"): ("apiClient.requestAuthTab.password", "apiClient.oauth2.password"),
    # Translators: a field for the token in the header `Authorization: Bearer`
    NP_("console", "Bearer Token"): ("apiClient.requestAuthTab.bearerToken",),
    # Translators: a field for an OAuth token
    NP_("console", "Access Token"): ("apiClient.oauth2.accessToken",),
    # Translators: a field of OAuth
    NP_("console", "Client ID"): ("apiClient.oauth2.clientID",),
    # Translators: a field of OAuth
    NP_("console", "Client Secret"): ("apiClient.oauth2.clientSecret",),
    # Translators: a field of OAuth
    NP_("console", "Token URL"): ("apiClient.oauth2.tokenUrl",),
    # Translators: a button that logs in with OAuth
    NP_("console", "Authorize"): ("apiClient.oauth2.authorize", "apiClient.requestAuthTab.authorize"),
    NP_("console", "Path parameters must have values."): ("apiClient.operationBlock.pathParametersRequired",),
    # Translators: a heading: what the server answers
    NP_("console", "Response"): ("apiClient.responseBlock.response",),
    # Translators: a heading above the HTTP headers that were sent
    NP_("console", "Request Headers"): ("apiClient.responseBlock.requestHeaders",),
    # Translators: a heading above the HTTP headers that were received
    NP_("console", "Response Headers"): ("apiClient.responseBlock.responseHeaders",),
    # Translators: a button that saves the body of a response
    NP_("console", "Download"): ("apiClient.responseBodyDownload.label",),
    # Translators: a heading: no response arrived
    NP_("console", "Request failed"): ("apiClient.responseBlock.requestFailed",),
    NP_("console", "The server is unreachable, or does not allow requests from this site (CORS)."): (
        "apiClient.responseBlock.networkErrorHelp",
    ),
}
"""Each label with the keys under which Scalar shows it."""


def needs_labels(locale: str) -> bool:
    """Return whether Scalar lacks the language of a locale."""
    return language_of(locale) not in _SCALAR_LANGUAGES


def translate_labels(locale: str, gettext: Callable[[str, str], str]) -> dict[str, str]:
    """Return the translated labels by key. `gettext` takes a msgid and its context; Scalar fills the placeholders."""
    if not needs_labels(locale):
        return {}
    labels: dict[str, str] = {}
    for phrase, keys in LABELS.items():
        text = gettext(phrase.msgid, phrase.context)
        if text != phrase.msgid:
            labels |= dict.fromkeys(keys, text)
    return labels
