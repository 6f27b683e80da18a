title: Kubernetes API reference
locales: [en, {code: uk, title: Довідник API Kubernetes}, {code: ko, title: 쿠버네티스 API 레퍼런스}]
featured_kinds: [StorageClass, CSIDriver, FlowSchema]
page_fallback: true
schemas: true
checks:
  house_style: true
  ignore:
    - id: source-unchecked
      reason: The model is a part of the Kubernetes API, whose document is not in this repository
    - id: term-missing
      path: templates/formats/hugo/operation.md.j2
      reason: In a table of responses, Status means the status code, which is «Код» in Ukrainian
    - id: term-missing
      path: templates/coverage.md.j2
      reason: '"Translation status" is not the status of an object, and Korean has another word for it'
    - id: term-forbidden
      path: templates/coverage.md.j2
      reason: '"Translation status" is not the status of an object, and Ukrainian has another word for it'
