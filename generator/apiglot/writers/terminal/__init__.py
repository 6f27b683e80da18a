"""Write the answers of `apiglot explain`: explain.py as Markdown or JSON, and styling.py for a terminal."""
