acknowledgements:
- {fingerprint: "f1de2748d781", reason: Intended.}
