"""Which files a language publishes, given its own folder and that of the source language."""

import pytest
from apiglot.listing.files import Folder, list_locale_files
from apiglot.listing.settings import SiteSettings

BLOG = {"plugins": ["blog", "meta"]}
POST = "blog/posts/news.md"
DRAFT = "---\ndraft: true\n---\n"


def folder(*names, texts=None, **settings):
    files = dict.fromkeys(names, "") | (texts or {})
    return Folder(files.keys(), lambda name: files[name].encode(), SiteSettings(settings))


CASES = {
    "a translation": ("a.md", folder("a.md"), folder("a.md"), "own"),
    "a page of one language": ("a.md", folder("a.md"), folder(), "own"),
    "an untranslated page": ("a.md", folder(), folder("a.md"), "borrowed"),
    "an image": ("a.png", folder(), folder("a.png"), "borrowed"),
    "a draft without the fallback": ("a.md", folder("a.md", draft_docs="a.md"), None, "excluded"),
    "a draft of the source": ("a.md", folder(), folder("a.md", draft_docs="a.md"), "excluded"),
    "excluded in the source": ("a.png", folder(), folder("a.png", exclude_docs="*.png"), "excluded"),
    "the translation of a draft": ("a.md", folder("a.md"), folder("a.md", draft_docs="a.md"), "own"),
    "excluded only here": ("a.md", folder(exclude_docs="a.md"), folder("a.md"), "left_in_source"),
    "a dot file": (".env", folder(), folder(".env"), "excluded"),
    "a partial": ("_partials/a.md", folder(), folder("_partials/a.md"), "excluded"),
    "a README beside an index": ("a/README.md", folder(), folder("a/README.md", "a/index.md"), "excluded"),
    "a generated page": ("a.md", folder(), folder(texts={"a.md": "---\ngenerated_by: apiglot\n---\n"}), ""),
    "the status page": ("coverage.md", folder(), folder("coverage.md"), ""),
    "a taken URL": ("a.md", folder("a/index.md"), folder("a.md"), "replaced"),
    "no directory URLs": ("a.md", folder("a/index.md", use_directory_urls=False), folder("a.md"), "borrowed"),
    "a redirect": ("a.md", folder(texts={"b.md": "---\nredirect_from: [a.md]\n---\n"}), folder("a.md"), "replaced"),
    "not in the sidebar": ("a.md", folder(), folder("a.md", not_in_nav="a.md"), "borrowed unlisted"),
    "a hook of the source": ("a.md", folder(), folder("a.md", hooks=["withhold.py"]), ""),
    "a harmless plugin of the source": ("a.md", folder(), folder("a.md", plugins=["minify"]), "borrowed"),
    "a post": (POST, folder(**BLOG), folder(POST, **BLOG), "borrowed"),
    "a draft post": (POST, folder(**BLOG), folder(texts={POST: DRAFT}, **BLOG), "excluded"),
    "a post with a draft translation": (POST, folder(texts={POST: DRAFT}, **BLOG), folder(POST, **BLOG), "excluded"),
    "a folder of draft posts": (
        POST,
        folder(**BLOG),
        folder(POST, texts={"blog/posts/.meta.yml": "draft: true"}, **BLOG),
        "excluded",
    ),
    "the index of a blog": ("blog/index.md", folder(**BLOG), folder("blog/index.md", **BLOG), ""),
}


@pytest.mark.parametrize(("src_uri", "own", "source", "expected"), CASES.values(), ids=CASES)
def test_the_state_of_a_file(src_uri, own, source, expected):
    listing = list_locale_files(own, source)

    states = ("own", "excluded", "borrowed", "replaced", "left_in_source", "unlisted")
    assert expected.split() == [state for state in states if src_uri in getattr(listing, state)]
