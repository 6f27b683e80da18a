"""Build and preview the site with MkDocs.

`assembly/` runs in the main process and joins the locales. `locale/` builds one of them, there or in a worker.
The modules beside them are used by both.
"""

import sys

from apiglot.compat.python_api import CallableSitePackage

# `apiglot.site` was also released as a function.
sys.modules[__name__].__class__ = CallableSitePackage
