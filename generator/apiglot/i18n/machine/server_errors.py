"""Read an endpoint's error responses. Servers agree on the status codes, but hardly on anything else."""

import json
import re
import time
from collections.abc import Mapping
from email.utils import mktime_tz, parsedate_tz
from http import HTTPStatus

from apiglot.i18n.machine.endpoint import KEY_ADVICE

_SECONDS = {"ms": 0.001, "milli": 0.001, "s": 1, "m": 60, "h": 3600}
_DURATION = r"(\d+(?:\.\d+)?) ?(ms|milli|s|m|h)[a-z]*"
_STATED_DELAY = re.compile(
    rf'(?:retry_?delay"?: ?"?|(?:retry|try again) (?:in|after) )((?:{_DURATION} ?)+)', re.IGNORECASE
)
"""Matches `try again in 1m30s` and `"retryDelay": "20s"`."""
_DELAY_FIELD = re.compile(r'"retry_?after(?:_seconds)?": ?"?(\d+(?:\.\d+)?)', re.IGNORECASE)
"""Matches `"retry_after": 2.5`."""
_NUMBER = re.compile(r"\d+(?:\.\d+)?")
_LASTING_QUOTA = re.compile(r"insufficient_quota|PerDay")
_BAD_KEY = re.compile(
    r"API_KEY_INVALID|API key (?:not valid|expired)|(?:valid|invalid|incorrect) API key", re.IGNORECASE
)
_NO_KEY = "Missing or invalid Authorization header"
_BLOCKED_TEXT = re.compile(r"moderation|flagged|guardrail|content.?(?:filter|policy)|prompt.injection", re.IGNORECASE)
"""Matches `your input was flagged` and `Request blocked: prompt injection patterns detected`."""
_CREDENTIALS = re.compile(r"\b(?:key|account)\b", re.IGNORECASE)
"""Matches `This API key was flagged as leaked`, which is not about the text."""


def read_message(body: str) -> str:
    """Return the sentence in an error response, which Gemini wraps in a list; or else the whole body."""
    try:
        value = json.loads(body)
    except ValueError, RecursionError:
        return body
    if isinstance(value, list) and value:
        value = value[0]
    for name in ("error", "message", "detail"):
        if isinstance(value, dict):
            value = value.get(name, value)
    return value if isinstance(value, str) else body


def read_delay(headers: Mapping[str, str], body: str) -> float | None:
    """Return the seconds that a server asks to wait, in a header or in the body. The longest statement wins."""
    delays = []
    milliseconds = headers.get("retry-after-ms", "")
    if _NUMBER.fullmatch(milliseconds):
        delays.append(float(milliseconds) / 1000)
    # In HTTP, `Retry-After` is either a number of seconds or a date.
    after = headers.get("retry-after", "")
    if _NUMBER.fullmatch(after):
        delays.append(float(after))
    elif date := parsedate_tz(after):
        delays.append(mktime_tz(date) - time.time())

    delays += map(float, _DELAY_FIELD.findall(body))
    for stated in _STATED_DELAY.finditer(body):
        parts = re.findall(_DURATION, stated[1].lower())
        delays.append(sum(float(number) * _SECONDS[unit] for number, unit in parts))
    return max(delays, default=None)


def is_rate_limit(status: int, body: str) -> bool:
    """Return whether the same request can succeed after a pause. One that exceeds the limit by itself cannot."""
    return status == HTTPStatus.TOO_MANY_REQUESTS and "request too large" not in body.lower()


def is_temporary(status: int) -> bool:
    """Return whether a status is worth a retry."""
    return status in {HTTPStatus.REQUEST_TIMEOUT, HTTPStatus.CONFLICT} or status >= HTTPStatus.INTERNAL_SERVER_ERROR


def is_blocked_text(status: int, body: str) -> bool:
    """Return whether the server says that it objects to the text of this request, as OpenRouter's moderation does."""
    if status != HTTPStatus.FORBIDDEN or _CREDENTIALS.search(read_message(body)):
        return False
    return bool(_BLOCKED_TEXT.search(body))


def advise_on_lasting_error(status: int) -> str:
    """Return the remedy if message after message gets a status. A single 403 can also be about its message."""
    return KEY_ADVICE if status == HTTPStatus.FORBIDDEN else ""


def advise_on_fatal_error(status: int, body: str) -> str:
    """Return the remedy for an error that every request would get, or an empty string for any other error."""
    if status == HTTPStatus.UNAUTHORIZED and "subscription key" in body:
        return f"an Azure key works only with the URL of its own resource, so check both, and {KEY_ADVICE}"
    # Gemini reports a wrong or missing key as a bad request, and some gateways use 403.
    names_key = _BAD_KEY.search(body) or _NO_KEY in body
    if status == HTTPStatus.UNAUTHORIZED or (names_key and status in {HTTPStatus.BAD_REQUEST, HTTPStatus.FORBIDDEN}):
        return KEY_ADVICE
    if status == HTTPStatus.NOT_FOUND and "DeploymentNotFound" in body:
        return "on Azure, --model is the name of your deployment"
    if status == HTTPStatus.NOT_FOUND:
        return "check --model, and --base-url, which usually ends in /v1"
    is_lasting_limit = status == HTTPStatus.TOO_MANY_REQUESTS and _LASTING_QUOTA.search(body)
    if is_lasting_limit or status == HTTPStatus.PAYMENT_REQUIRED:
        return "the quota is used up; raise it, or run the command again when it is renewed"
    return ""
