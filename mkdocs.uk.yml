INHERIT: mkdocs.yml
site_name: Довідник API Kubernetes
# site_url: https://example.org/uk/  # the public URL, ending with the locale
docs_dir: docs/uk
site_dir: site/uk
theme:
  language: uk
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: custom
      accent: custom
      toggle: {icon: material/moon-waning-crescent, name: Увімкнути темну тему}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: custom
      accent: custom
      toggle: {icon: material/white-balance-sunny, name: Увімкнути світлу тему}
markdown_extensions:
  toc:
    permalink_title: Посилання на цей розділ
