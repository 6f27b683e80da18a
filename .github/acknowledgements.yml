# Intended breaking changes to model/. The report of `make diff` has the entry to paste here.
acknowledgements:
