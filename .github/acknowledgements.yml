# Intended breaking changes to model/. The doc-diff's report has the entry to paste here.
acknowledgements:
