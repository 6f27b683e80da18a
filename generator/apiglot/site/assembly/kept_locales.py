"""Carry the locales that a build skips from the published site into the next one.

The root page, the sitemaps and the CSP cover all locales. What they need to know about a skipped one is read from its
published files, because the site may come from another machine or release.
"""

import re
import shutil
from collections.abc import Iterator, Sequence
from html import unescape
from pathlib import Path

from apiglot.cache import read_file
from apiglot.site.assembly.site_files import SiteFiles
from apiglot.site.csp import POLICY_FILE, hash_allowed_scripts
from apiglot.site.records import BuiltLocale, BuiltPage

# Every release has given its 404 page the title "Page not found - Name of the site".
_SITE_NAME = re.compile(r"<title>[^<]*? - ([^<]*)</title>")
_CANONICAL_URL = re.compile(r'<link rel="canonical" href="([^"]*)"')
_SITEMAP_URL = re.compile(r"<loc>([^<]*)</loc>")


def keep_locales(site_dir: Path, staged: Path, locales: Sequence[str], default_name: str) -> Iterator[BuiltLocale]:
    """Copy those of the locales that the published site has into the staged one, and yield their descriptions.

    Args:
        site_dir: The published site.
        staged: The next site.
        locales: The locales that the build skips.
        default_name: The site's name, for a locale whose pages do not state it.
    """
    own_files = SiteFiles(site_dir, locales).own if locales else ()
    for locale in locales:
        paths = [path for path in own_files if path.startswith(f"{locale}/")]
        for path in paths:
            (staged / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(site_dir / path, staged / path)
        if paths:
            yield _describe_locale(site_dir, locale, default_name)


def _describe_locale(site_dir: Path, locale: str, default_name: str) -> BuiltLocale:
    folder = site_dir / locale
    name = _SITE_NAME.search(_read_text(folder / "404.html"))
    page_urls = [unescape(url) for url in _SITEMAP_URL.findall(_read_text(folder / "sitemap.xml"))]
    site_url = _find_site_url(folder, page_urls)
    return BuiltLocale(
        locale=locale,
        language=locale,
        site_name=unescape(name[1]) if name else default_name,
        site_url=site_url,
        pages=tuple(BuiltPage(url=url.removeprefix(site_url)) for url in page_urls),
        scripts=hash_allowed_scripts(folder, _read_text(site_dir / POLICY_FILE)),
        is_kept=True,
    )


def _find_site_url(folder: Path, page_urls: Sequence[str]) -> str:
    """Return the absolute URL of a locale, or "" if it was built without one."""
    # The sitemap comes first, since an author can give the home page any canonical URL.
    if page_urls:
        root, locale_segment, _ = min(page_urls, key=len).rpartition(f"/{folder.name}/")
        return root + locale_segment
    canonical = _CANONICAL_URL.search(_read_text(folder / "index.html"))
    return unescape(canonical[1]).removesuffix("index.html") if canonical else ""


def _read_text(path: Path) -> str:
    return (read_file(path) or b"").decode(errors="replace")
