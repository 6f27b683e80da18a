"""Moved."""
from apiglot.file_plan import Owned as Owned  # TEMP-ALIAS
from apiglot.file_plan import File as File  # TEMP-ALIAS
from apiglot.file_plan import Plan as Plan  # TEMP-ALIAS
from apiglot.file_plan import own_directories as whole_folders  # TEMP-ALIAS
from apiglot.file_plan import is_generated_page as generated  # TEMP-ALIAS
from apiglot.file_plan import plan_files as plan  # TEMP-ALIAS
from apiglot.file_plan import read_tree as read_tree  # TEMP-ALIAS
from apiglot.file_plan import apply_plan as apply  # TEMP-ALIAS
from apiglot.file_plan import convert_os_error as output_error  # TEMP-ALIAS
from apiglot.locking import lock_project as locked  # TEMP-ALIAS
