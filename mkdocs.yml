# Settings for all locales. Each mkdocs.<locale>.yml adds its language, folders and labels.
# Every build runs in this folder: `apiglot build`, or `mkdocs build -f mkdocs.en.yml --strict` for one locale.
use_directory_urls: true
exclude_docs: |
  _partials/
theme:
  name: material
  custom_dir: templates/theme
  font: false
  favicon: assets/favicon.svg
  features:
    - content.code.copy
    - navigation.indexes
    - navigation.path
    - navigation.prune
    - navigation.top
    - search.suggest
    - toc.follow
extra_css:
  - assets/reference.css
extra_javascript:
  - assets/reference.js
extra:
  generator: false
  alternate:
    - {name: English, link: /en/, lang: en}
    - {name: Українська, link: /uk/, lang: uk}
    - {name: 한국어, link: /ko/, lang: ko}
plugins:
  search:
    # Apiglot supplies the index behind the theme's search box. These options apply only without its plugin.
    # Keep English: for Ukrainian the theme would use Russian stop words, which drop real terms.
    lang: [en]
    separator: '[\s\-_,.:;!?=()\[\]{}<>/@#|\\"“”„«»`…·—–]+|[ʼ’'']|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|(?<=[!-~])(?=[가-힣])|(?<=[가-힣])(?=[!-~])'
  apiglot: {}
markdown_extensions:
  admonition: {}
  attr_list: {}
  def_list: {}
  tables: {}
  toc:
    permalink: true
    toc_depth: 3
  pymdownx.details: {}
  pymdownx.highlight:
    anchor_linenums: false
  pymdownx.snippets:
    base_path: [docs]
    check_paths: true
    restrict_base_path: true
  pymdownx.superfences: {}
validation:
  anchors: warn
