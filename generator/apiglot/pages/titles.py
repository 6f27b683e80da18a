"""Moved."""  # TEMP-ALIAS
from apiglot.kubernetes.commands import subresource_path as subresource_path  # TEMP-ALIAS
from apiglot.document.operation_titles import path_title as by_path  # TEMP-ALIAS
from apiglot.document.operation_titles import title_operations as titled  # TEMP-ALIAS
from apiglot.document.operation_titles import title_operations_by_path as path_titled  # TEMP-ALIAS
from apiglot.document.operation_titles import parameter_anchor as parameter_anchor  # TEMP-ALIAS
from apiglot.document.operation_titles import response_anchor as response_anchor  # TEMP-ALIAS
from apiglot.document.operation_titles import operation_anchors as operation_anchors  # TEMP-ALIAS
