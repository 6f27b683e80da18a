"""A release, and its record in pyproject.toml. Every URL and pin is derived from the repository and the version."""

import re
import tomllib
from dataclasses import dataclass

_REPOSITORY = re.compile(r"https://github\.com/([A-Za-z0-9][A-Za-z0-9-]*/[\w.-]+?)(?:\.git)?/?", re.ASCII)
_VERSION = re.compile(r"(?:0|[1-9][0-9]*)(?:\.(?:0|[1-9][0-9]*)){2}")
_URLS_TABLE = re.compile(r"^\[project\.urls\].*\n(?:.+\n)*\n", re.MULTILINE)
_NEXT_TABLE = "[project.optional-dependencies]\n"


class ReleaseError(Exception):
    """A reason not to release, as one line for the maintainer."""


@dataclass(frozen=True)
class Release:
    """A version of Apiglot in a repository on GitHub."""

    slug: str
    """The repository's owner and name, as in `uses:`."""
    version: str

    @property
    def url(self) -> str:
        """The repository's URL."""
        return f"https://github.com/{self.slug}"

    @property
    def tag(self) -> str:
        """The tag that starts the release workflow."""
        return f"v{self.version}"

    @property
    def package(self) -> str:
        """The argument for `pip install`."""
        return f"apiglot=={self.version}"

    @property
    def manual(self) -> str:
        """The URL at which GitHub Pages serves the English manual. GitHub redirects it to a custom domain."""
        owner, name = self.slug.split("/")
        host = f"{owner.lower()}.github.io"
        folder = "" if name.lower() == host else f"{name}/"
        return f"https://{host}/{folder}en/guides/"


def parse_release(url: str, version: str) -> Release:
    """Return the release that a maintainer asks for. The version may be spelled as its tag."""
    if not url:
        raise ReleaseError("The first release needs the repository: add URL=https://github.com/OWNER/NAME.")
    repository = _REPOSITORY.fullmatch(url)
    if not repository or repository[1].startswith("OWNER/") or repository[1].endswith("/."):
        # The URL is not repeated, because it may hold a token.
        raise ReleaseError("URL must be https://github.com/OWNER/NAME, with your repository's owner and name.")
    if not _VERSION.fullmatch(number := version.removeprefix("v")):
        raise ReleaseError(f"VERSION must be three numbers, such as VERSION=1.2.0, not {version!r}.")
    return Release(repository[1], number)


def read_record(pyproject: str) -> tuple[str, str]:
    """Return the repository's URL, which is "" until the first release, and the version."""
    project = tomllib.loads(pyproject)["project"]
    return project.get("urls", {}).get("Repository", ""), project["version"]


def read_previous(pyproject: str) -> Release | None:
    """Return the recorded repository with the current version, or None before the first release."""
    url, version = read_record(pyproject)
    return Release(url.removeprefix("https://github.com/"), version) if url else None


def write_record(pyproject: str, release: Release) -> str:
    """Return pyproject.toml with the version and the URLs of a release."""
    urls = (
        "[project.urls]  # written by `make release`\n"
        f'Repository = "{release.url}"\n'
        f'Documentation = "{release.manual}"\n'
        f'Changelog = "{release.url}/blob/{release.tag}/CHANGELOG.md"\n'
        f'Issues = "{release.url}/issues"\n\n'
    )
    text = _URLS_TABLE.sub("", pyproject).replace(_NEXT_TABLE, urls + _NEXT_TABLE)
    text = re.sub(r'^version = ".*"', f'version = "{release.version}"', text, count=1, flags=re.MULTILINE)
    if read_record(text) != (release.url, release.version):
        raise ReleaseError(f"pyproject.toml: cannot record the release. It needs `version` and {_NEXT_TABLE.strip()}.")
    return text
