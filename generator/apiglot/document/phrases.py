"""The UI strings of the Document.

They are extracted into the `ui` catalog: `N_` marks a string, `NP_` one with a context, `NN_` one with plural forms.
Strings that only a template uses are marked there.
"""

from __future__ import annotations

from msgspec.structs import replace

from apiglot.document.nodes import Link, Phrase


def N_(msgid: str) -> Phrase:  # noqa: N802 - gettext's own name for a marked message
    """Mark a UI string for extraction."""
    return Phrase(msgid=msgid)


def NP_(context: str, msgid: str) -> Phrase:  # noqa: N802 - gettext's own name for a marked message
    """Mark a UI string that has a context (msgctxt)."""
    return Phrase(msgid=msgid, context=context)


def NN_(singular: str, plural: str) -> Phrase:  # noqa: N802 - follows gettext's N_
    """Mark a UI string with plural forms, which the placeholder `count` selects."""
    return Phrase(msgid=singular, plural=plural)


SEPARATOR = " · "
"""Separates constraints or badges on one line."""

REQUIRED_FIELD = NP_("field", "required")
REQUIRED_PARAMETER = NP_("parameter", "required")
IMMUTABLE = NP_("field", "immutable")
READ_ONLY = NP_("field", "read-only")
DEPRECATED_FIELD = NP_("field", "deprecated")
DEPRECATED_PARAMETER = NP_("parameter", "deprecated")
ALPHA = N_("alpha")
BETA = N_("beta")
STABLE_VERSION = NP_("version", "stable")
ALPHA_VERSION = NP_("version", "alpha")
BETA_VERSION = NP_("version", "beta")
DEPRECATED_VERSION = NP_("version", "deprecated")
THIS_PAGE = NP_("version", "this page")
BY_WEBHOOK = N_("Webhook")
SINCE = N_("since {release}")

DEFAULT = N_("Default: {value}")
# Translators: beside a field's name: the value that it has where none is set
DEFAULT_IN_TEXT = N_("default {value}")
# Translators: the tooltip of a default that was inferred from the description
STATED_IN_TEXT = N_("Stated in the description")
EXAMPLE = N_("Example: {value}")
VALID_VALUES = N_("Valid values: {values}")
VALIDATION_RULE = N_("Validation rule")
COMPUTED_MESSAGE = N_("Message expression:")
NULLABLE = N_("May be null")
MINIMUM = N_("Minimum: {value}")
MAXIMUM = N_("Maximum: {value}")
ABOVE = N_("Greater than {value}")
BELOW = N_("Less than {value}")
MULTIPLE_OF = N_("Multiple of {value}")
MIN_LENGTH = N_("Minimum length: {value}")
MAX_LENGTH = N_("Maximum length: {value}")
PATTERN = N_("Pattern: {value}")
MIN_ITEMS = N_("Minimum number of items: {value}")
MAX_ITEMS = N_("Maximum number of items: {value}")
IP_ADDRESS = N_("An IPv4 or IPv6 address")
# Translators: {field} and {other} are names of fields, {value} is one or several words
IP_ADDRESS_IF = N_("If {field} is {value}, {other} is an IPv4 or IPv6 address")
# Translators: {formats} are formats of OpenAPI, such as `ipv4`
FORMATS = N_("One of the formats {formats}")
UNIQUE_ITEMS = N_("Unique items")
MIN_PROPERTIES = N_("Minimum number of keys: {value}")
MAX_PROPERTIES = N_("Maximum number of keys: {value}")
LIST_ATOMIC = N_("List type: {type}, replaced as a whole")
LIST_SET = N_("List type: {type}, unique values")
LIST_MAP = N_("List type: {type}, merged by the key {keys}")
LIST_MAP_KEYLESS = N_("List type: {type}")
MAP_ATOMIC = N_("Map type: {type}, replaced as a whole")
MAP_GRANULAR = N_("Map type: {type}, merged key by key")
PATCH_MERGE = N_("patch strategy: merge")
PATCH_MERGE_ON = N_("patch strategy: merge on key {key}")
# Translators: {strategy} is code, such as `retainKeys`
PATCH_MERGE_AND = N_("patch strategy: merge on key {key}, {strategy}")
PATCH_STRATEGY = N_("patch strategy: {strategy}")
PATCH_MERGE_KEY = N_("patch merge key: {key}")
WRITE_ONLY = N_("Write-only")
# Translators: {fields} are names of fields that the schema requires and does not describe
ALSO_REQUIRED = N_("Also required: {fields}")
CLOSED = N_("No other fields are allowed")
# Translators: {field} holds a word that says of which of several types an object is; {value} is {type} follows for each
DISCRIMINATOR = N_("Type selected by {field}")
# Translators: {value} is what the field before holds, {type} the type that it means
DISCRIMINATOR_VALUE = N_("{value} is {type}")
PRESERVE_UNKNOWN = N_("Unknown fields are preserved")
EMBEDDED_RESOURCE = N_("Holds a complete object with its own apiVersion, kind and metadata")
FEATURE_GATE = N_("Feature gate: {gate}")
FEATURE_GATE_ALPHA = N_("Feature gate: {gate} (alpha)")
FEATURE_GATE_BETA = N_("Feature gate: {gate} (beta)")
EXACTLY_ONE = N_("Exactly one of {fields} is set")
AT_LEAST_ONE = N_("At least one of {fields} is set")
AT_MOST_ONE = N_("At most one of {fields} is set")
NONE_OF = N_("None of {fields} is set")
UNION = N_("At most one of {fields} is set")
UNION_BY = N_("At most one of {fields} is set, selected by {discriminator}")
FIELDS_LABEL = N_("Fields:")
KNOWN_VALUES = N_("Known values:")
VALUES_LABEL = N_("Valid values:")
ITEMS_LABEL = N_("Each item:")
VALUES_OF_MAP_LABEL = N_("Each value:")
RULE_REASON = N_("Reason: {reason}")
# Translators: a failed rule is reported at the field {path}
RULE_FIELD = N_("Reported at: {path}")
RULE_OLD_SELF = N_("Also checked when there is no previous value")
# Translators: a link after a parameter's first sentence, to the operation (Create, List) that has the rest;
# on a screen only the text before the colon is shown, and the rest appears in its place
MORE_OF = N_("More: {operation}")
# Translators: {operations} is a list of titles, such as Watch, Watch List
DEPRECATED_OPERATIONS = N_("Deprecated: {operations}")
# Translators: formats of a request's body, such as `application/yaml`
CONTENT_TYPES = N_("Content types: {types}")
# Translators: {verb} is what a role of RBAC allows, such as create
RBAC = N_("RBAC: {verb}")
APPEARS_IN = N_("Appears in:")
# Translators: a list of kinds such as Pod follows, which contain a type
IN_KINDS = N_("Used in:")
# Translators: {names} is a list of kinds, {count} a number
IN_KINDS_MORE = N_("Used in {names} and {count} more")
# Translators: {names} is a list of types, {count} a number
APPEARS_IN_MORE = N_("Appears in {names} and {count} more")
# Translators: {paths} is a list of paths such as spec.template.spec; {kind} is a name such as Deployment
IN_KIND = N_("In {kind}: {paths}")
# Translators: {count} is a number of further paths
IN_KIND_MORE = N_("In {kind}: {paths} and {count} more")
# Translators: the value of a field is the name of an object of the kind {kind}; the second one is for English words
# that begin with a vowel
NAMES_A = N_("References a {kind}")
NAMES_AN = N_("References an {kind}")
# Translators: what follows is a list of fields that hold the name of such an object
NAMED_BY = N_("Referenced by:")
# Translators: {names} is a list of fields, {count} a number
NAMED_BY_MORE = N_("Referenced by {names} and {count} more")
# Translators: a column that kubectl prints with the option {option} alone
WIDE_COLUMN = N_("only with {option}")

# Translators: the summary of a page that holds a part of a kind's types, for instance those of {field} spec.containers
SPLIT_SUMMARY = N_("The types under {field} in {kind}.")
# Translators: {count} is the number of types on a subpage
MOVED_TYPES = NN_("{count} type", "{count} types")
# Translators: {kind} is a link to the page of the kind
SPLIT_BACK = N_("This page belongs to {kind}.")

# Translators: {release} is a name such as 1.36
CHANGED_IN = N_("changed in {release}")
# Translators: {fields} are names of fields that are gone
REMOVED_IN = N_("Removed in {release}: {fields}")
# Translators: {count} is a number of kinds or operations
USED_BY = NN_("used in {count} place", "used in {count} places")
# Translators: a link to the changes that a release, such as 1.36, made to a kind
CHANGES_IN = NN_("{count} change in {release}", "{count} changes in {release}")
COUNT_BREAKING = NN_("{count} breaking change", "{count} breaking changes")
COUNT_MAY_BREAK = NN_("{count} potentially breaking change", "{count} potentially breaking changes")
COUNT_NEW_KINDS = NN_("{count} new kind", "{count} new kinds")
COUNT_NEW_FIELDS = NN_("{count} new field", "{count} new fields")
# Translators: how many changes are neither breaking nor new kinds or fields
COUNT_OTHERS = NN_("{count} other change", "{count} other changes")
COUNT_TEXTS = NN_("{count} description change", "{count} description changes")
CHANGE_BREAKS = NP_("change", "breaking")
CHANGE_MAY_BREAK = NP_("change", "may break")

# Translators: a badge that holds in one kind only, such as Pod
DEFAULT_IN = N_("default {value} in {kind}")
IMMUTABLE_IN = N_("immutable in {kind}")
READ_ONLY_IN = N_("read-only in {kind}")
# Translators: a badge that does not hold inside a template, such as the pod template of a Deployment
IMMUTABLE_OUTSIDE = N_("immutable outside templates")
READ_ONLY_OUTSIDE = N_("read-only outside templates")
# Translators: follows a description that several kinds share; {kind} is one of them, such as Pod
UPDATES_ELSEWHERE = N_("The restriction on updates in this description is about {kind}, not this path.")
UPDATES_OUTSIDE = N_("The restriction on updates in this description is not about templates such as this one.")
DEFAULT_ELSEWHERE = N_("The default in this description is about {kind}, not this path.")
# Translators: a permission, such as "get on pods/log"
RBAC_RULE = N_("{verbs} on {resource}")
RBAC_RULE_WATCHABLE = N_("{verbs} on {resource}; `watch` with `?watch=true`")
REPLACES_LISTS = N_("This merge patch replaces each list that it contains. Include the items that you want to keep.")
SETUP_TITLE = N_("Before you run the commands")
SETUP_TEXT = N_(
    "Replace the words in capitals. curl needs the URL of the API server, its CA certificate, and the token of a "
    "service account that has the RBAC permissions for the operation:"
)
GENERATED_EXAMPLE = N_("Generated from the schema. A controller may require more fields.")
NO_EXAMPLE = N_("No example is available. This skeleton lists the fields and their types; it is not a valid manifest.")
INCOMPLETE = N_("This list may be incomplete.")

SCOPE = N_("Scope")
GROUP = N_("Group")
GO_IMPORT = N_("Go import")
VERSIONS = N_("Versions")
STORAGE_VERSION = N_("Storage version")
CONVERSION = N_("Conversion between versions")
UNSERVED_VERSIONS = N_("Versions not served")
SHORT_NAMES = N_("Short names")
CATEGORIES = N_("Categories")
SELECTABLE_FIELDS = N_("Selectable fields")
SUBRESOURCES = N_("Subresources")
FURTHER_READING = N_("Further reading")
VERSION_IS_DEPRECATED = N_("This version is deprecated.")
VERSION_IS_NOT_PREFERRED = N_("This is not the preferred version of the kind.")
SEE_VERSION = N_("See {version}.")

FIELDS = N_("Fields")
DESCRIPTION = N_("Description")
# Translators: used by template overrides that were written for version 0.1.0
RELEASED_RESPONSE_LABEL = N_("Response:")
COLUMNS = N_("kubectl columns")
DEPRECATED_OPERATION = NP_("operation", "deprecated")
EXAMPLE_TITLE = N_("Example")
SKELETON_TITLE = N_("Manifest skeleton")
# Translators: used by template overrides that were written for version 0.1.0
RELEASED_SKELETON_TITLE = N_("Fields of a manifest")
REPLACE_PLACEHOLDERS = N_("Replace the placeholders in angle brackets.")

REFERENCE_TITLE = N_("API groups")
CONTENTS = N_("Contents")
REFERENCE_INTRO = N_("All API groups and their kinds.")
DEFINITIONS_TITLE = N_("Common definitions")
DEFINITIONS_INTRO = N_("Shared and standalone types.")
DISCOVERY_TITLE = N_("Discovery")
DISCOVERY_INTRO = N_("Server-level operations: API discovery, version and logs.")
CHANGES_TITLE = N_("What changed")
CHANGES_INTRO = N_("What each release added, changed and removed, by kind.")

# Translators: a badge on a translation that nobody has reviewed yet
DRAFT = NP_("translation", "draft")
# Translators: the title of a collapsed section that contains the English text
DRAFT_SOURCE = N_("Draft translation, not reviewed. English original")

LEGEND = N_("Badge legend")
REQUIRED_MEANING = N_("The field must be set whenever its parent is set.")
DEFAULT_MEANING = N_("The value that applies if the field is omitted.")
IMMUTABLE_MEANING = N_("The value cannot be changed after the object is created.")
READ_ONLY_MEANING = N_("The server sets the value.")
DEPRECATED_MEANING = N_("Avoid it: it may have no effect, or be removed in a later release.")
ALPHA_MEANING = N_("Experimental, and usually disabled by default. It may change or be removed.")
BETA_MEANING = N_("Not yet stable. Details may change.")
SINCE_MEANING = N_("The release that added the field.")
CHANGED_MEANING = N_("A release that changed the field.")

CLUSTER = N_("Cluster")
NAMESPACED = N_("Namespaced")

# Translators: the title of the operation that creates an object of the kind
CREATE = N_("Create")
# Translators: the title of the operation that changes parts of an object
PATCH = N_("Patch")
# Translators: the title of the operation that replaces a whole object
REPLACE = N_("Replace")
# Translators: the title of the operation that deletes an object
DELETE = N_("Delete")
# Translators: the title of the operation that deletes many objects of the kind at once
DELETE_COLLECTION = N_("Delete Collection")
# Translators: the title of the operation that returns one object
READ = N_("Read")
# Translators: the title of the operation that lists the objects of the kind in one namespace, or in the cluster
LIST = N_("List")
# Translators: the title of the operation that lists objects across all namespaces, not the namespaces
LIST_ALL = N_("List All Namespaces")
# Translators: the title of the operation that reports each change of one object
WATCH = N_("Watch")
# Translators: the title of the operation that reports each change of the objects of a list
WATCH_LIST = N_("Watch List")
# Translators: the title of the operation that reports each change of the kind's objects across all namespaces
WATCH_LIST_ALL = N_("Watch List All Namespaces")
# Translators: the title of an operation on a part of an object; {subresource} is its name, such as Eviction
CREATE_SUB = N_("Create {subresource}")
# Translators: {subresource} is the name of a part of an object, such as Scale
PATCH_SUB = N_("Patch {subresource}")
# Translators: {subresource} is the name of a part of an object, such as Log
READ_SUB = N_("Read {subresource}")
# Translators: {subresource} is the name of a part of an object, such as Scale
REPLACE_SUB = N_("Replace {subresource}")
# Translators: {subresource} is the name of a part of an object, such as Scale
DELETE_SUB = N_("Delete {subresource}")
# Translators: the title of the operation that changes parts of an object's status
PATCH_STATUS = N_("Patch Status")
# Translators: the title of the operation that returns an object with its status
READ_STATUS = N_("Read Status")
# Translators: the title of the operation that replaces an object's whole status
REPLACE_STATUS = N_("Replace Status")
# Translators: opens a connection to {subresource}, such as Exec, by the HTTP method GET; it gets none
GET_CONNECT = N_("Get Connect {subresource}")
# Translators: opens a connection to {subresource}, such as Exec, by the HTTP method POST
CREATE_CONNECT = N_("Create Connect {subresource}")
# Translators: opens a connection to {subresource}, such as Proxy, by the HTTP method PUT; it replaces none
REPLACE_CONNECT = N_("Replace Connect {subresource}")
# Translators: opens a connection to {subresource}, such as Proxy, by the HTTP method PATCH
PATCH_CONNECT = N_("Patch Connect {subresource}")
# Translators: opens a connection to {subresource}, such as Proxy, by the HTTP method DELETE; it deletes none
DELETE_CONNECT = N_("Delete Connect {subresource}")
# Translators: opens a connection to {subresource}, such as Proxy, by the HTTP method HEAD
HEAD_CONNECT = N_("Head Connect {subresource}")
# Translators: opens a connection to {subresource}, such as Proxy, by the HTTP method OPTIONS
OPTIONS_CONNECT = N_("Options Connect {subresource}")

# REST APIs and composed schemas
WEBHOOK = N_("Webhook: the API sends this request to you")
OPERATION_ID = N_("Operation ID: {id}")
BASE_URL = N_("Base URL: {urls}")
RESPONSE_TYPES = N_("Response types: {types}")
AUTHENTICATED_BY = N_("Authentication: {scheme}")
AND_SCHEME = N_("and {scheme}")
OR_SCHEME = N_("or {scheme}")
WITH_SCOPES = N_("scopes: {scopes}")
OPTIONAL_AUTHENTICATION = N_("Authentication is optional")
REQUEST_EXAMPLES = N_("Request examples")
RESPONSE_HEADERS = N_("Headers of response {code}")
RESPONSE_BODY = N_("Body of response {code}")
RESPONSE_EXAMPLES = N_("Examples of response {code}")
SERVERS = N_("Servers")
AUTHENTICATION = N_("Authentication")
SCOPES = N_("OAuth scopes")
OTHER_TAGS = N_("Other tags")
API_VERSION = N_("API version")
LICENSE = N_("License")
CONTACT = N_("Contact")
TERMS_OF_SERVICE = N_("Terms of service")
KEY_IN_HEADER = N_("Header: {value}")
KEY_IN_QUERY = N_("Query parameter: {value}")
KEY_IN_COOKIE = N_("Cookie name: {value}")
TOKEN_FORMAT = N_("Token format: {value}")
DISCOVERY_URL = N_("Configuration URL: {value}")
OAUTH_FLOW = N_("OAuth flow: {value}")
AUTHORIZATION_URL = N_("Authorization URL: {value}")
TOKEN_URL = N_("Token URL: {value}")
REFRESH_URL = N_("Refresh URL: {value}")
SERIALIZATION = N_("Serialization: {style}")
EXTENDS = N_("Extends {type}")
PACKAGE = N_("Package")
ONE_ALTERNATIVE = N_("Exactly one alternative must match")
ANY_ALTERNATIVE = N_("At least one alternative must match")
ALTERNATIVE = N_("Alternative {number}")
IN_FIELD = N_("In the field {field}")

VERBATIM = Phrase(msgid="{text}")
OTHER_OPERATION = Phrase(msgid="{method} {path}")
"""Method and path are code: no message."""

PATH_PARAMETERS = N_("Path Parameters")
QUERY_PARAMETERS = N_("Query Parameters")
HEADER_PARAMETERS = N_("Header Parameters")
COOKIE_PARAMETERS = N_("Cookie Parameters")
BODY_PARAMETERS = N_("Body Parameters")

BODY_CREATE = N_("The object to create.")
BODY_REPLACE = N_("The replacement object.")
BODY_PATCH = N_("The changes, in the format given by the Content-Type header.")
BODY_DELETE = N_("Delete options.")
BODY_OTHER = N_("The request body.")


def names_kind(kind: Link) -> Phrase:
    """Return the constraint that a value is the name of an object of a kind."""
    phrase = NAMES_AN if kind.text[0] in "AEIO" else NAMES_A
    return replace(phrase.filled(kind=kind.text), link=kind)
