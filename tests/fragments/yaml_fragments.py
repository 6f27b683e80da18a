"""Run the scripts behind *Selected field* in Node, on the tree data of a project."""

import html
import re
import shutil
import subprocess
from pathlib import Path
from typing import NamedTuple

import msgspec
import pytest
from apiglot.bundled import bundled_path
from apiglot.document.nodes import ResourcePage
from apiglot.fragments.tree import EXAMPLE_MODULES, TREE_MODULES
from apiglot.indexes.field_tree import TreeBuilder
from apiglot.workspace.documents import build_document

_SCRIPTS = (*TREE_MODULES[: TREE_MODULES.index("assets/tree/nodes.js") + 1], *EXAMPLE_MODULES)


class Fragment(NamedTuple):
    text: str
    is_complete: bool
    conflicts: list[str]


class Trees:
    """The field trees of a project's kinds, by `apiVersion kind`."""

    def __init__(self, project):
        if not shutil.which("node"):
            pytest.skip("needs Node.js")
        document = build_document(project, "en")
        self.pages, self._trees, self._types = {}, {}, {}
        for page in document.pages:
            builder = TreeBuilder(page, document.locale, _locate)
            self._types |= {_locate(page.src_uri, anchor): each for anchor, each in builder.build_types().items()}
            if isinstance(page, ResourcePage) and (tree := builder.build_tree()):
                name = f"{page.gvk.api_version} {page.gvk.kind}"
                self.pages[name], self._trees[name] = page, tree

    def list_paths(self, kinds):
        """Return the path of every field of each kind."""
        return self._run(dict.fromkeys(kinds))

    def build_fragments(self, paths):
        """Return the fragments of the given paths of each kind."""
        return {kind: [Fragment(*each) for each in found] for kind, found in self._run(paths).items()}

    def _run(self, paths):
        trees = [
            {"schema": self._trees[kind].schema, "samples": _read_samples(self._trees[kind].example), "paths": wanted}
            for kind, wanted in paths.items()
        ]
        scripts = [str(bundled_path("templates", "theme", name)) for name in _SCRIPTS]
        request = msgspec.json.encode({"scripts": scripts, "types": self._types, "trees": trees})
        done = subprocess.run(
            ["node", Path(__file__).with_suffix(".js")], input=request, capture_output=True, check=False
        )
        assert done.returncode == 0, done.stderr.decode()
        return dict(zip(paths, msgspec.json.decode(done.stdout), strict=True))


def _locate(src_uri, anchor):
    return f"{src_uri}#{anchor}"


def _read_samples(example):
    values = re.findall(r'data-value="([^"]*)">([^<]*)<', example.html) if example and example.is_manifest else ()
    return {html.unescape(path): html.unescape(text) for path, text in values}
