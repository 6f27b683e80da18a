"""Writers turn a Document into one output format each. They deal with syntax and escaping only.

    pages/         Markdown for MkDocs
    exports/       Markdown and HTML for other sites
    schemas/       JSON Schemas for editors
    openapi/       the OpenAPI document of a hand-written REST API, which comes from the model and not from a Document
    terminal/      the answers of `apiglot explain`
    markdown.py    Markdown syntax and escaping; plain_text.py does the same for plain text
    templates.py   the Jinja environment, with overrides.py, template_i18n.py, bytecode.py and sandbox.py

Writers loop over badges, constraints and page properties without knowing the individual kinds, so a new kind of fact
reaches every format. Add a new output to tests/support/outputs.py, from which every promise about outputs is tested.
"""
