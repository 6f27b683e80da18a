"""Functions from a model to the model that pages show. They run after overlays, and their results are never stored."""
