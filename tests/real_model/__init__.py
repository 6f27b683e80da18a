"""`apiglot translate` against a small real model; see `make test-model`."""
