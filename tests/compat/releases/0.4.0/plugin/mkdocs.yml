site_name: Lamps
site_url: https://example.com/lamps/
theme: {name: material, font: false}
validation: {anchors: warn}
nav: [index.md, {API: api/index.md}]
plugins:
  - search
  - apiglot:
      sources: [crd.yaml, parcels.yaml]
      path: api
      settings: {hide: ["*.spec.secret"]}
