"""Write a comparison for terminals, pull requests, browsers and programs.

content.py has the `Report`, and verdict.py says whether the run passes. text.py, markdown.py, html.py and json.py write
one format each. advice.py words the remedies for the command, the action and the generated workflow.
sentences.py words each change, and repeats.py leaves out what the text report would say twice.
"""
