

from apiglot.model.limits import Limits  # TEMP-ALIAS
from apiglot.model.limits import suggest_limit  # TEMP-ALIAS
from apiglot.model.suggestions import suggest_name as nearest  # TEMP-ALIAS
from apiglot.model.yaml_records import parse_record as record  # TEMP-ALIAS
from apiglot.model.yaml_records import ConversionError  # TEMP-ALIAS
from apiglot.model.yaml_records import convert_data  # TEMP-ALIAS
from apiglot.model.yaml_records import locate_error as located  # TEMP-ALIAS
from apiglot.model.yaml_reader import MAX_DEPTH  # TEMP-ALIAS
from apiglot.model.yaml_reader import Loader  # TEMP-ALIAS
from apiglot.model.yaml_reader import parse_scalar_1_2 as core_scalar  # TEMP-ALIAS
from apiglot.model.yaml_reader import parse_scalar_1_1 as server_scalar  # TEMP-ALIAS
from apiglot.model.yaml_reader import parse_yaml as plain_data  # TEMP-ALIAS
from apiglot.model.yaml_reader import parse_source_yaml as source_documents  # TEMP-ALIAS
from apiglot.model.yaml_reader import index_lines as line_numbers  # TEMP-ALIAS
from apiglot.model.yaml_reader import escape_pointer as escaped  # TEMP-ALIAS
