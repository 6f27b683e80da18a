"""Moved."""  # TEMP-ALIAS
from apiglot.document.splitting import MAX_PAGE_SIZE as HEAVIEST  # TEMP-ALIAS
from apiglot.document.splitting import Part as Part  # TEMP-ALIAS
from apiglot.document.splitting import Split as Split  # TEMP-ALIAS
from apiglot.document.splitting import estimate_page_size as weight  # TEMP-ALIAS
from apiglot.document.splitting import split_resource as split  # TEMP-ALIAS
