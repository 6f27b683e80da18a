"""The messages with which a translator gives a link another URL, wherever a page has that link.

    msgctxt "URL"
    msgid "https://kubernetes.io/docs/concepts/storage/volumes/"
    msgstr "https://kubernetes.io/uk/docs/concepts/storage/volumes/"

Most pages on the web have no translation, so these messages are optional: an empty one is not missing work.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from apiglot.config import FILE_NAME
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import UI, TextPath
from apiglot.model.api import Api
from apiglot.text.inline import locate_links
from apiglot.text.urls import is_web_url

URL = "URL"
"""The msgctxt of these messages."""


def iter_linked_urls(api: Api, descriptions: Iterable[Message], url_map: Mapping[str, str]) -> Iterator[str]:
    """Yield the targets of the links in the headers of pages, and in descriptions as `url_map` rewrites them."""
    for page in api.pages():
        yield from (link.url for link in page.links)
    for source in api.sources:
        yield from (*source.license, *source.contact, source.terms_of_service)
    for description in descriptions:
        for _, link in locate_links(description.msgid):
            yield url_map.get(link.href, link.href)


def extract_urls(urls: Iterable[str]) -> tuple[Message, ...]:
    """Return an optional message for each distinct URL of another site."""
    return tuple(
        Message(
            msgid=url,
            msgctxt=URL,
            domain=UI,
            comment="Optional: the URL that this link opens in your language.",
            paths=(TextPath(owner=URL),),
            file=FILE_NAME,
            is_optional=True,
        )
        for url in sorted(set(filter(is_web_url, urls)))
    )


def offer_urls(messages: Sequence[Message], urls: Iterable[str]) -> list[Message]:
    """Return the messages with an entry for some URLs in every locale, because a PO editor cannot add entries."""
    by_url = {message.msgid: message for message in (*messages, *extract_urls(urls)) if message.msgctxt == URL}
    others = [message for message in messages if message.msgctxt != URL]
    return others + [by_url[url] for url in sorted(by_url)]
