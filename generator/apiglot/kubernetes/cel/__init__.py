"""The CEL rules of CRDs. evaluation.py runs them, in the environment of library.py.

addresses.py, named_formats.py, quantities.py and semver.py implement its larger families of functions.
syntax.py parses the logical structure of a rule without the library, and clauses.py reduces it to statements about
fields. literals.py finds the values with which it compares them.

The library is cel-expr-python, which wraps the C++ implementations of CEL and RE2. common-expression-language 0.10
measures strings in bytes and has another syntax for regular expressions. Both it and cel-python 0.5 lack the string
functions and the `.?` operator that Kubernetes enables, and load more slowly.
"""
