"""Combine the settings and the options of a run into an endpoint, and explain the usual mistakes in its URL."""

import os
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlsplit

from msgspec.structs import asdict

from apiglot.config import FILE_NAME, MachineTranslation
from apiglot.errors import ConfigError

KEY_ADVICE = "put a valid key in APIGLOT_API_KEY, or name another variable with --api-key-env"
HEADERS_VARIABLE = "OPENAI_CUSTOM_HEADERS"
"""The `openai` package adds these headers to every request. Gateways take their key in one."""
_OWN_FIELDS = frozenset({"messages", "model", "stream"})
_AZURE_HOSTS = (".openai.azure.com", ".cognitiveservices.azure.com", ".services.ai.azure.com")
_AZURE_ADVICE = "for Azure, use https://RESOURCE.openai.azure.com/openai/v1/ and give the deployment as the model"
_GEMINI_HOST = "generativelanguage.googleapis.com"
_GEMINI_ADVICE = f"for Gemini, use https://{_GEMINI_HOST}/v1beta/openai/ and put the key in APIGLOT_API_KEY"


@dataclass(frozen=True, kw_only=True)
class Endpoint:
    """An OpenAI-compatible server, and the limits for using it. `MachineTranslation` documents the fields."""

    base_url: str
    model: str
    api_key: str = field(default="", repr=False)
    concurrency: int = 4
    timeout: float = 120
    retries: int = 4
    max_tokens: int | None = None
    temperature: float | None = None
    request_options: Mapping[str, Any] = field(default_factory=dict)


def choose_endpoint(settings: MachineTranslation, options: Mapping[str, Any]) -> Endpoint:
    """Return the endpoint of a run.

    Args:
        settings: The project's settings. A pull request can change them, so they never decide where a key goes.
        options: The caller's values, which take precedence. None and "" stand for no value.

    Raises:
        ConfigError: The URL or the model is missing or wrong, or only the settings name the URL for a key.
    """
    given = {name: value for name, value in options.items() if value not in (None, "")}
    values = asdict(settings) | given
    values["request_options"] = {**settings.request_options, **given.get("request_options", {})}
    endpoint = Endpoint(**values)

    if not (endpoint.base_url and endpoint.model):
        message = "set `base_url` and `model` under `translations.machine`; there is no default endpoint"
        raise ConfigError(message, where=FILE_NAME)
    if fault := _find_url_fault(endpoint.base_url):
        where = "--base-url" if "base_url" in given else f"{FILE_NAME}: translations.machine.base_url"
        raise ConfigError(fault, where=where)
    has_secret = bool(endpoint.api_key or os.environ.get(HEADERS_VARIABLE))
    if has_secret and "base_url" not in given:
        secret = "the key" if endpoint.api_key else HEADERS_VARIABLE
        message = (
            f"{secret} is not sent to {endpoint.base_url}, because only this file names it and a pull request can "
            "change it. If you trust that URL, put it in APIGLOT_BASE_URL or pass it with --base-url"
        )
        raise ConfigError(message, where=FILE_NAME)
    if not (endpoint.api_key.isascii() and endpoint.api_key.isprintable()):
        raise ConfigError(f"the API key has a character that HTTP does not allow; {KEY_ADVICE}")
    if reserved := sorted(_OWN_FIELDS & endpoint.request_options.keys()):
        where = FILE_NAME if reserved[0] in settings.request_options else "--request-option"
        raise ConfigError(f"Apiglot sets {reserved[0]} itself; remove the request option", where=where)
    return endpoint


def _find_url_fault(base_url: str) -> str:
    """Return what is wrong with a URL, or an empty string. The URL is not quoted, because it may contain a key."""
    try:
        url = urlsplit(base_url)
        is_valid = url.scheme in {"http", "https"} and bool(url.hostname) and url.port != 0 and "@" not in url.netloc
    except ValueError:
        is_valid = False
    if not is_valid or not base_url.isprintable():
        return "must be an HTTP URL without credentials, such as http://localhost:8000/v1"

    host = url.hostname or ""
    path = url.path.rstrip("/")
    if "api-version=" in url.query or (host.endswith(_AZURE_HOSTS) and not path.endswith("/openai/v1")):
        return f"is not an OpenAI-compatible URL; {_AZURE_ADVICE}"
    is_gemini_compatible = path.endswith("/openai") and not url.query
    if path.endswith(":generateContent") or (host == _GEMINI_HOST and not is_gemini_compatible):
        return f"is not an OpenAI-compatible URL; {_GEMINI_ADVICE}"
    if "?" in base_url or "#" in base_url:
        return "cannot have a query or a fragment; remove it, and put any key in APIGLOT_API_KEY"
    if path.endswith("/chat/completions"):
        return "must end before /chat/completions; remove that part"
    return ""
