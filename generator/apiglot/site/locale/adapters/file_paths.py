"""Give a path on disk to the files that Apiglot creates during a build: the coverage page and the joined scripts.

MkDocs allows a file without one, but many plugins open `abs_src_path`, or ask git about it. So the files are written
to the project's cache: git ignores that folder, and would refuse a temporary one outside the repository.
"""

import os
from collections.abc import Iterable

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File

from apiglot.files.state_folder import CACHE_DIR, create_cache_folder, locate_state
from apiglot.site.files import write_file
from apiglot.site.locale.folders import SiteFolders
from apiglot.site.locale.inputs import loads_other_code


def store_generated_files(files: Iterable[File], folders: SiteFolders, config: MkDocsConfig) -> None:
    """Write Apiglot's files that have no path, if other code may read them. MkDocs still takes them from memory.

    Raises:
        OutputError: The state folder has a symbolic link.
    """
    if not loads_other_code(config):
        return
    create_cache_folder(folders.root)
    folder = locate_state(folders.root, f"{CACHE_DIR}/generated/{folders.locale}").absolute()
    for file in files:
        if file.generated_by == "apiglot" and file.abs_src_path is None:
            path = folder / file.src_uri
            # A build and a preview can run at the same time.
            unfinished = path.with_name(f"{path.name}.{os.getpid()}")
            write_file(unfinished, file.content_bytes)
            unfinished.replace(path)
            file.src_dir = str(folder)
            file.abs_src_path = str(path)
