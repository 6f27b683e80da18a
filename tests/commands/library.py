"""A small hand-written REST model."""

from apiglot.files.plan import read_tree

from tests.support.paths import ROOT

LIBRARY = ROOT / "tests/specs/written-library"
REST = {f"model/{path}": content.decode() for path, content in read_tree(LIBRARY).items()}
