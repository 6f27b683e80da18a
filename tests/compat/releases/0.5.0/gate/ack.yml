acknowledgements:
  - fingerprint: "c6358a4d28f6"
    reason: "Intended: response-removed operation"
  - fingerprint: "67ea7b1b5975"
    reason: "Intended: parameter-removed query season"
