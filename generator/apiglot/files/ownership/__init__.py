"""The rule of ownership: Apiglot replaces or removes a file only with proof that it wrote it.

A name, a folder or a missing header is no proof. proof.py lists the proofs, and files/writing.py asks for one before it
applies any plan, so a command cannot forget the rule. A command may be stricter, or explain a refusal better.

For a new kind of file, add its signature to signatures.py. If the format has no room for one, plan the file with
`plan_output`, which lists it in the record of its folder.
"""

from apiglot.files.ownership.outputs import plan_output, plan_single_file
from apiglot.files.ownership.records import Writer, format_record, read_record, record_name
from apiglot.files.ownership.signatures import is_generated_page

__all__ = [
    "Writer",
    "format_record",
    "is_generated_page",
    "plan_output",
    "plan_single_file",
    "read_record",
    "record_name",
]
