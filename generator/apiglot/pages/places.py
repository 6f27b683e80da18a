"""Moved."""  # TEMP-ALIAS
from apiglot.document.sitemap import ROOT as ROOT  # TEMP-ALIAS
from apiglot.document.sitemap import INDEX as INDEX  # TEMP-ALIAS
from apiglot.document.sitemap import DEFINITIONS as DEFINITIONS  # TEMP-ALIAS
from apiglot.document.sitemap import DISCOVERY as DISCOVERY  # TEMP-ALIAS
from apiglot.document.sitemap import Family as Family  # TEMP-ALIAS
from apiglot.document.sitemap import OPERATIONS_ANCHOR as OPERATIONS_ANCHOR  # TEMP-ALIAS
from apiglot.document.sitemap import EXAMPLE_ANCHOR as EXAMPLE_ANCHOR  # TEMP-ALIAS
from apiglot.document.sitemap import MORE_ANCHOR as MORE_ANCHOR  # TEMP-ALIAS
from apiglot.document.sitemap import group_versions as families  # TEMP-ALIAS
from apiglot.document.sitemap import SiteMap as Places  # TEMP-ALIAS
from apiglot.document.redirects import build_redirects as redirects  # TEMP-ALIAS
from apiglot.document.sitemap import folder_uri as folder_uri  # TEMP-ALIAS
from apiglot.document.anchors import claim_anchor as free_anchor  # TEMP-ALIAS
from apiglot.document.sitemap import group_operations_by_page as operation_pages  # TEMP-ALIAS
