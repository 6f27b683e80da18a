"""Run a command as on a platform for which neither the CEL library nor google-re2 has a wheel."""

import os
from pathlib import Path


def hide_libraries(folder: Path) -> dict[str, str]:
    """Return the environment for such a command. It needs a folder of its own."""
    code = 'import sys\nsys.modules["cel_expr_python"] = sys.modules["re2"] = None\n'
    (folder / "sitecustomize.py").write_text(code, encoding="utf-8")
    return os.environ | {"PYTHONPATH": str(folder)}
