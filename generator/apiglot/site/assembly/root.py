"""The files above the locales: the language chooser, the 404 page, the CSP, llms.txt, sitemaps and redirects."""

from __future__ import annotations

from pathlib import Path
from urllib.parse import urlsplit

import jinja2

from apiglot.bundled import bundled_path
from apiglot.fragments.theme_strings import language_name, load_ui_translations
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.site.assembly.llms import write_llms_index
from apiglot.site.assembly.redirects import REDIRECT_SCRIPT, write_redirect
from apiglot.site.assembly.site_files import HOST_FILES
from apiglot.site.assembly.sitemaps import root_url, write_sitemaps
from apiglot.site.cache import read_file
from apiglot.site.coverage import find_hidden_locales
from apiglot.site.csp import POLICY_FILE, format_policy, hash_scripts
from apiglot.site.files import write_file
from apiglot.site.records import BuiltLocale, Site
from apiglot.writers.bytecode import get_bytecode_cache


def write_root(staged: Path, locales: tuple[BuiltLocale, ...], site: Site) -> tuple[str, ...]:
    """Write everything that is not part of one locale's build, and return notices for the user."""
    environment = create_root_environment()
    hidden = find_hidden_locales(site.project)
    offered = [built for built in locales if built.locale not in hidden]
    choices = tuple(describe_locale(built, site) for built in offered)
    base = urlsplit(root_url(locales)).path or "/"
    hashes = list(hash_scripts(REDIRECT_SCRIPT))
    for built in locales:
        hashes += built.scripts
    for name in ("index.html", "404.html"):
        text = environment.get_template(name).render(locales=choices, base=base, root_url=root_url(locales))
        hashes += hash_scripts(text)
        write_file(staged / name, text)
    write_file(staged / ".nojekyll", "")
    write_llms_index(staged, offered)
    for name in HOST_FILES:
        if (path := site.project / site.docs / name).is_file():
            write_file(staged / name, path.read_bytes())
    write_file(staged / POLICY_FILE, f"{format_policy(hashes, site.image_hosts)}\n")
    for built in locales:
        # A locale that the build skipped already has the redirects that fit its pages.
        if not built.is_kept:
            _write_locale_redirects(staged / built.locale, built, site)
    if locales:
        for url in site.root_redirects:
            _write_root_redirect(staged, url, locales[0], site)
    notices = tuple(
        f"{locale} is below its `min_coverage`, so visitors are not offered it; see `apiglot stats --locale {locale}`"
        for locale in sorted(hidden)
    )
    return notices + write_sitemaps(staged, locales, site, hidden)


def _write_locale_redirects(folder: Path, built: BuiltLocale, site: Site) -> None:
    for source, target in site.redirects:
        write_redirect(folder, source, target, built)
    for page in built.pages:
        for former_url in page.former_urls:
            write_redirect(folder, former_url, page.url, built)


def _write_root_redirect(staged: Path, url: str, target: BuiltLocale, site: Site) -> None:
    """Redirect a URL at the site's root to the same URL in a locale."""
    # A redirect shows its page's title, which is unknown if the build skipped the locale. So the published one stays.
    published = read_file(site.site_dir / url / "index.html") if target.is_kept else None
    if published and REDIRECT_SCRIPT.encode() in published:
        write_file(staged / url / "index.html", published)
    else:
        write_redirect(staged, url, url, target, from_root=True)


def describe_locale(built: BuiltLocale, site: Site) -> dict[str, object]:
    """Return the variables of one locale for the root templates."""
    return {
        "code": built.locale,
        "tag": language_tag(built.locale),
        "name": language_name(built.locale),
        "title": built.site_name,
        "word": load_ui_translations(built.locale, site.project).ui,
    }


def create_root_environment() -> jinja2.Environment:
    """Return the environment of the pages that MkDocs does not build."""
    return jinja2.Environment(
        loader=jinja2.FileSystemLoader(bundled_path("templates", "root")),
        autoescape=True,
        undefined=jinja2.StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        bytecode_cache=get_bytecode_cache("root"),
    )
