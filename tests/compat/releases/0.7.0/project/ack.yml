acknowledgements:
- {fingerprint: "fe87892b303f", reason: Intended.}
