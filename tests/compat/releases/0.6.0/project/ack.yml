acknowledgements:
- {fingerprint: "5816224e0530", reason: Intended.}
