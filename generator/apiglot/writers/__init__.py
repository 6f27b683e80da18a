"""Writers turn a Document into one output format each. They deal with syntax and escaping only.

Writers loop over badges, constraints and page properties without knowing the individual kinds, so a new kind of fact
reaches every format.
"""
