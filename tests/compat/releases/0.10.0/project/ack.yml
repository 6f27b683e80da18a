acknowledgements:
- {fingerprint: "01520156d3e4", reason: Intended.}
