"""A Hatch hook that gives the package's page the README with absolute links. Hatch loads this file on its own."""

import re
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

from hatchling.metadata.plugin.interface import MetadataHookInterface

_RELATIVE_LINK = re.compile(r"(?P<text>(?P<image>!?)\[[^\[\]]*\])\((?P<path>[^()\s:#]+)(?P<anchor>#[^()\s]*)?\)")
_GUIDE = re.compile(r"docs/(?P<locale>[\w-]+)/guides/(?P<name>[\w-]+)\.md")


class PackagePage(MetadataHookInterface):
    """Sets the dynamic field `readme`."""

    def update(self, metadata: dict[str, Any]) -> None:
        """Use the README as it is until a release has recorded the URLs."""
        text = Path(self.root, "README.md").read_text(encoding="utf-8")
        if urls := metadata.get("urls"):
            text = make_links_absolute(text, urls, tag=f"v{metadata['version']}")
        metadata["readme"] = {"content-type": "text/markdown", "text": text}


def make_links_absolute(readme: str, urls: dict[str, str], tag: str) -> str:
    """Point links to guides at the published manual, and pictures and other links at the files of a tag."""
    repository = urls["Repository"]

    def locate(path: str, *, is_image: bool) -> str:
        if is_image:
            return f"{repository.replace('//github.com/', '//raw.githubusercontent.com/')}/{tag}/{path}"
        if guide := _GUIDE.fullmatch(path):
            # GitHub's own rendering of a guide lacks its anchors.
            page = "" if guide["name"] == "index" else f"{guide['name']}/"
            return urljoin(urls["Documentation"], f"../../{guide['locale']}/guides/{page}")
        return f"{repository}/blob/{tag}/{path}"

    def replace(link: re.Match[str]) -> str:
        return f"{link['text']}({locate(link['path'], is_image=bool(link['image']))}{link['anchor'] or ''})"

    return _RELATIVE_LINK.sub(replace, readme)
