"""The deprecated import name of the first release. Use `apiglot`."""

import warnings

from apiglot.legacy_api import *  # noqa: F403
from apiglot.legacy_api import __all__  # noqa: F401

warnings.warn("The 'generator' package is deprecated. Use 'apiglot.Project'.", DeprecationWarning, stacklevel=2)
