"""Share compiled templates among the tests of one process, and among the forks of server.py.

MkDocs has no such cache, and Apiglot turns its own off if a site has hooks or other plugins. This saves an eighth of
the `plugins` tests' CPU time.
"""

import marshal
import os
import sys
from hashlib import sha256
from pathlib import Path

from jinja2 import Environment

ROOT = Path(__file__).parents[3]
INSTALLED = (f"{sys.prefix}/", f"{ROOT}/templates/", f"{ROOT}/generator/")
"""Only these templates are shared. Those that a test writes may depend on its own filters."""
SETTINGS = (
    *("autoescape", "finalize", "optimized", "trim_blocks", "lstrip_blocks", "keep_trailing_newline"),
    *("block_start_string", "variable_start_string", "comment_start_string", "line_statement_prefix"),
)


def share_compiled_templates(folder):
    """Make Jinja keep its compiled templates in a new folder."""
    folder.mkdir()
    compile_template = Environment.compile

    def compile_once(environment, source, name=None, filename=None, **options):
        if options or not (filename or "").startswith(INSTALLED):
            return compile_template(environment, source, name, filename, **options)
        path = folder / sha256(ascii((describe(environment), source, name, filename)).encode()).hexdigest()
        if not path.exists():
            unfinished = path.with_suffix(f".{os.getpid()}")
            unfinished.write_bytes(marshal.dumps(compile_template(environment, source, name, filename)))
            unfinished.replace(path)
        return marshal.loads(path.read_bytes())  # noqa: S302 - written above

    Environment.compile = compile_once


def describe(environment):
    """Return the parts of an environment that change how it compiles. It runs filters on constants, for example."""
    functions = (*environment.filters.items(), *environment.tests.items())
    return (
        type(environment),
        [getattr(environment, name) for name in SETTINGS],
        list(environment.extensions),
        [(name, getattr(function, "__module__", "")) for name, function in functions],
    )
