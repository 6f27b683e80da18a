"""`apiglot translate`. drafting.py runs it, and i18n/machine/ talks to the endpoint."""
