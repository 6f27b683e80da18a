acknowledgements:
- {fingerprint: "9e5900f75bcf", reason: Intended.}
- {fingerprint: "e59fc530c566", reason: Intended.}
