acknowledgements:
- {fingerprint: "840dd2f51ab7", reason: Intended.}
