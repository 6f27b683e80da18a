

from apiglot.model.yaml_writer import WIDTH  # TEMP-ALIAS
from apiglot.model.yaml_writer import dump_record as dumped  # TEMP-ALIAS
from apiglot.model.yaml_writer import dump_data  # TEMP-ALIAS
from apiglot.model.yaml_writer import format_scalar as scalar_text  # TEMP-ALIAS
