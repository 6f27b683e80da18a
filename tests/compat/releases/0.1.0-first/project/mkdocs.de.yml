INHERIT: mkdocs.yml
site_name: Lamps
# site_url: https://example.org/de/  # where the site will stand, with the locale at its end
docs_dir: docs/de
site_dir: site/de
theme:
  language: de
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: custom
      accent: custom
      toggle: {icon: material/moon-waning-crescent, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: custom
      accent: custom
      toggle: {icon: material/white-balance-sunny, name: Switch to light mode}
markdown_extensions:
  toc:
    permalink_title: Link to this section
