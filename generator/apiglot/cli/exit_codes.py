"""Exit codes. Success is 0, and Click exits with 2 on a usage error."""

FINDINGS = 1
"""The command ran and found problems."""
FAILED = 3
"""The command could not run, for example because of an unreadable file."""
INTERRUPTED = 130
"""The shell's code for SIGINT."""
BROKEN_PIPE = 141
"""The shell's code for SIGPIPE."""
