"""Translate the guides in the build of a locale. A host site uses these modules too."""
