"""The rule of ownership: Apiglot replaces or removes a file only with proof that it wrote it.

A name, a folder or a missing header is no proof. `proof.py` lists what is, and `files/writing.py` asks for it before it
applies any plan, so a command cannot forget the rule. A command may be stricter, or explain a refusal better.
"""

from apiglot.files.ownership.outputs import plan_output
from apiglot.files.ownership.records import Writer, format_record, read_record, record_name
from apiglot.files.ownership.signatures import is_generated_page

__all__ = ["Writer", "format_record", "is_generated_page", "plan_output", "read_record", "record_name"]
