"""The `diff` command: load two models, compare them, and print or record the result."""

from apiglot.pipeline.comparing.compare import compare_sides as compared  # TEMP-ALIAS
from apiglot.pipeline.comparing.compare import read_acknowledgements as acknowledgements  # TEMP-ALIAS
from apiglot.pipeline.comparing.loading import Side as Side  # TEMP-ALIAS
from apiglot.pipeline.comparing.loading import load_side as side  # TEMP-ALIAS
from apiglot.pipeline.comparing.loading import load_sides as sides  # TEMP-ALIAS
from apiglot.pipeline.comparing.locations import create_locator as lines  # TEMP-ALIAS
from apiglot.pipeline.comparing.output import render_report as reported  # TEMP-ALIAS
from apiglot.pipeline.comparing.releases import record_release as recorded  # TEMP-ALIAS
from apiglot.pipeline.comparing.releases import shorten_base_name as base_name  # TEMP-ALIAS
