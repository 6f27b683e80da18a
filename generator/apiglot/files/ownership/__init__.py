"""The rule of ownership: Apiglot replaces or removes a file only with proof that it wrote it.

A name, a folder or a missing header is no proof. proof.py lists the proofs, and files/writing.py asks for one before it
applies any plan, so a command cannot forget the rule. A command may be stricter, or explain a refusal better.

For a new kind of file, add its signature to signatures.py. If the format has no room for one, plan the file with
`plan_output`, which adds it to the file list of its folder.
"""

from apiglot.files.ownership.file_lists import Writer, file_list_name, format_file_list, read_file_list
from apiglot.files.ownership.outputs import plan_output, plan_single_file
from apiglot.files.ownership.signatures import is_generated_page

__all__ = [
    "Writer",
    "file_list_name",
    "format_file_list",
    "is_generated_page",
    "plan_output",
    "plan_single_file",
    "read_file_list",
]
