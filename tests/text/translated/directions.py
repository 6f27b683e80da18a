"""Values whose punctuation moves in right-to-left text unless they are isolated."""

VALUES = (
    "-1", "--no-rinse", "./logs", "/var/log/", "*.example.com", "+5", "10%", "<=3", "$(VAR)", "a/b/", "1.2-3", "foo()",
    "C++",
)  # fmt: skip
