"""A hand-written page as `harvest` reads it."""

from apiglot.harvest.guides.texts import split_texts
from apiglot.listing.files import split_page


def split(text):
    return split_texts("fees.md", text.encode(), *split_page(text.encode()))
