"""The real documents that the tests of writers share with those of the Document."""

from tests.document.kubernetes_releases import release

__all__ = ["release"]
