# What the sites of all locales share; mkdocs.<locale>.yml adds the language, the folders and a few words.
# Every build runs in this folder: `apiglot build`, or `mkdocs build -f mkdocs.en.yml --strict` for one locale.
use_directory_urls: true
exclude_docs: |
  _partials/
theme:
  name: material
  # custom_dir: theme  # a folder of your own theme files, which win over those of Apiglot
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
    - {name: Deutsch, link: /de/, lang: de}
plugins:
  search:
    # The box is the theme's, the index Apiglot's, for every language; this is for a build without the plugin below.
    # English for every locale: the theme has no Ukrainian and would take Russian for it, whose stop words drop words.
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
