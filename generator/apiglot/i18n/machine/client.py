"""Send chat requests with the optional `openai` package, which also retries rate limits and timeouts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any, NamedTuple, cast
from urllib.parse import urlsplit

import msgspec

from apiglot.errors import ApiglotError, ConfigError

Chat = Sequence[dict[str, str]]
"""The turns of a conversation, each with `role` and `content`."""

_MAX_DETAIL = 200
_OWN_FIELDS = frozenset({"messages", "model", "stream"})
_KEY_ADVICE = "put a valid key in APIGLOT_API_KEY, or name another variable with --api-key-env"
_FATAL: dict[int, str] = {
    HTTPStatus.UNAUTHORIZED: _KEY_ADVICE,
    HTTPStatus.FORBIDDEN: _KEY_ADVICE,
    HTTPStatus.NOT_FOUND: "check --model, and --base-url, which usually ends in /v1",
}


class EndpointError(ApiglotError):
    """The endpoint cannot be used, so sending more messages is pointless."""


class RequestError(Exception):
    """One request failed, even after the client's retries."""


@dataclass(frozen=True, kw_only=True)
class Endpoint:
    """An OpenAI-compatible server, and the limits for using it."""

    base_url: str
    model: str
    api_key: str = field(default="", repr=False)
    concurrency: int = 4
    timeout: float = 120
    """Seconds to wait for a reply."""
    retries: int = 4
    """Further attempts after a rate limit, a timeout or a server error."""
    max_tokens: int | None = None
    temperature: float | None = None
    request_options: Mapping[str, Any] = field(default_factory=dict)
    """Further fields of each request's body, such as `reasoning_effort`."""

    def __post_init__(self) -> None:
        try:
            url = urlsplit(self.base_url)
            valid = url.scheme in {"http", "https"} and bool(url.hostname) and url.port != 0 and "@" not in url.netloc
        except ValueError:
            valid = False
        if not valid or not self.base_url.isprintable():
            message = "must be an HTTP URL without credentials, such as http://localhost:8000/v1"
            raise ConfigError(message, where="--base-url")
        if not (self.api_key.isascii() and self.api_key.isprintable()):
            raise ConfigError(f"the API key has a character that HTTP does not allow; {_KEY_ADVICE}")
        if reserved := sorted(_OWN_FIELDS & self.request_options.keys()):
            raise ConfigError(f"Apiglot sets {reserved[0]} itself; remove the option", where="--request-option")


class Reply(NamedTuple):
    """A model's answer."""

    text: str
    defect: str = ""
    """Why the answer cannot be used, whatever it says."""


class _Part(msgspec.Struct):
    type: str = "text"
    text: str | None = None
    refusal: str | None = None


class _Message(msgspec.Struct):
    content: str | list[_Part] | None = None
    refusal: str | None = None


class _Choice(msgspec.Struct):
    message: _Message
    finish_reason: str | None = None


class _Completion(msgspec.Struct):
    choices: list[_Choice]


class ChatClient:
    """A connection pool for one endpoint. Call `close` after use."""

    def __init__(self, endpoint: Endpoint) -> None:
        try:
            import openai  # noqa: PLC0415 - optional, and slow to import
        except ImportError:
            raise ConfigError("`translate` needs the openai package; run `pip install openai`") from None
        self._openai = openai
        self._endpoint = endpoint
        # Not every compatible server knows the newer name, and one that does not may silently ignore it.
        self._limit_field = "max_tokens"
        # Without an explicit key, the library would send OPENAI_API_KEY to whichever server was named.
        self._client = openai.AsyncOpenAI(
            base_url=endpoint.base_url,
            api_key=endpoint.api_key or "none",
            timeout=endpoint.timeout,
            max_retries=endpoint.retries,
        )

    async def close(self) -> None:
        """Close the connections."""
        await self._client.close()

    async def complete(self, chat: Chat) -> Reply:
        """Return the model's next turn.

        Raises:
            EndpointError: The key, the URL or the model is wrong.
            RequestError: This request failed.
        """
        endpoint = self._endpoint
        try:
            return _parse_reply(await self._post(chat), endpoint)
        except self._openai.APITimeoutError:
            raise RequestError(f"no reply within {endpoint.timeout:g} s; raise --timeout") from None
        except self._openai.APIConnectionError:
            raise RequestError("the connection failed; check --base-url and that the server is running") from None
        except self._openai.APIStatusError as error:
            detail = error.body.get("message", error.body) if isinstance(error.body, dict) else error.body
            problem = f"HTTP {error.status_code}: {_quote(str(detail), endpoint)}"
            if error.status_code in _FATAL:
                raise EndpointError(f"{problem}; {_FATAL[error.status_code]}", where=endpoint.base_url) from None
            raise RequestError(problem) from None

    async def _post(self, chat: Chat) -> bytes:
        endpoint, limit_field = self._endpoint, self._limit_field
        fields = {limit_field: endpoint.max_tokens, "temperature": endpoint.temperature}
        body = {name: value for name, value in fields.items() if value is not None} | dict(endpoint.request_options)
        try:
            response = await self._client.chat.completions.with_raw_response.create(
                model=endpoint.model, messages=cast("Any", chat), extra_body=body
            )
        except self._openai.APIStatusError as error:
            wants_newer_name = "max_completion_tokens" in str(error.body) and error.response.is_client_error
            if not (wants_newer_name and endpoint.max_tokens and limit_field == "max_tokens"):
                raise
            self._limit_field = "max_completion_tokens"
            return await self._post(chat)
        return response.content


def _quote(text: str, endpoint: Endpoint) -> str:
    """Return a server's words as one short line, without the API key."""
    text = text.replace(endpoint.api_key, "***") if endpoint.api_key else text
    return " ".join(text.split())[:_MAX_DETAIL]


def _parse_reply(body: bytes, endpoint: Endpoint) -> Reply:
    # The library does not validate replies, and compatible servers differ in what they leave out.
    try:
        choice = msgspec.json.decode(body, type=_Completion).choices[0]
    except (msgspec.MsgspecError, IndexError, UnicodeError):
        return Reply("", "the reply is not a chat completion; check --base-url")

    content = choice.message.content
    parts = content if isinstance(content, list) else [_Part(text=content)]
    if refusal := choice.message.refusal or "".join(part.refusal or "" for part in parts):
        return Reply("", f"the model refused: {_quote(refusal, endpoint)}")

    text = "".join(part.text or "" for part in parts if part.type in {"text", "output_text"})
    # Some servers put a model's reasoning in front of its answer.
    text = text.rpartition("</think>")[2].strip()
    if choice.finish_reason == "length":
        advice = "raise --max-tokens, or limit the model's reasoning with --request-option"
        return Reply("", f"the reply was cut off at the token limit; {advice}")
    if choice.finish_reason == "content_filter":
        return Reply("", "the reply was cut off by the server's content filter")
    return Reply(text, "" if text else "the reply is empty")
