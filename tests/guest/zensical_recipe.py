"""Follow the guide's recipe for moving a project with several languages to Zensical."""

import re
import shutil
from urllib.parse import urlsplit

from tests.guest.hosts import CRDS, UKRAINIAN, translate, write_files
from tests.support.command_line import run_apiglot
from tests.support.guide_runner import read_section
from tests.support.small_sources import use_full_layout

LAMP = "reference/lights/lamp-v1"
OWN_PAGE = "# Notes\n\n!!! note\n    Hot.\n\n??? tip\n    Wait.\n\nLumen\n:   A unit.\n"


def follow_recipe(root, tmp_path, site_url="https://example.org/"):
    """Create a project and move it to Zensical. Return the commands that build it."""
    guide = (root / "docs/en/guides/existing-site.md").read_text(encoding="utf-8").partition("{#zensical-project}")[2]
    ukrainian, commands = (block.text for block in read_section("existing-site", "zensical-project"))
    ukrainian = ukrainian.replace("https://example.org/", site_url)
    ukrainian = ukrainian.replace('link="/', f'link="{urlsplit(site_url).path}')
    english = re.sub(r'^((?:\w+_dir|site_url|theme\.language) = .*)uk(/?")', r"\1en\2", ukrainian, flags=re.MULTILINE)
    run_apiglot("init", ".", CRDS, "--locales", "en,uk", cwd=tmp_path)
    use_full_layout(tmp_path)
    run_apiglot("generate", cwd=tmp_path)
    write_files(tmp_path, {"docs/en/notes.md": OWN_PAGE})
    translate(tmp_path, UKRAINIAN)

    settings = (tmp_path / "apiglot.yml").read_text(encoding="utf-8") + "site: false\n"
    write_files(tmp_path, {"apiglot.yml": settings, "zensical.en.toml": english, "zensical.uk.toml": ukrainian})
    assert (tmp_path / "docs/en/_partials").is_dir()
    for pattern in re.findall(r"`(docs/\*/\w+)/`", guide):
        for folder in tmp_path.glob(pattern):
            shutil.rmtree(folder)
    return commands
