# One plugin at a time, for test_each_plugin.py. The key is the plugin's name, unless the case has `plugins`.
#   options, text, files, settings   see `Setup` in sites.py
#   guides    a pattern that both guides must match
#   outputs   a pattern for each of some files of a language
autolinks:
  text: "[Rota](rota.md#night), [start](start.md), ![Map](map.svg)"
  files: {docs/en/crew/rota.md: "# Rota\n\n## Night\n", docs/en/about.md: "# About\n", docs/en/map.svg: <svg/>}
  guides: href="../../crew/rota/#night">Rota.*src="../../map.svg"
autorefs:
  text: "[Pay][coins]"
  guides: autorefs-internal"[^>]*#coins
awesome-nav:
  files: {docs/en/guide/.nav.yml: "nav: [start.md, fares.md]"}
  outputs: &start_before_fares {guide/start/index.html: md-nav--primary.*href="./".*href="../fares/".*<article}
awesome-pages:
  files: {docs/en/guide/.pages: "nav: [start.md, fares.md]"}
  outputs: *start_before_fares
awesome-pages by title:
  plugins: {awesome-pages: {order_by: title}}
  outputs: {index.html: md-nav--primary.*href="guide/fares/".*<article}
enumerate-headings:
  settings: {nav: [index.md, guide/start.md, guide/fares.md, reference/index.md]}
  outputs: {guide/start/index.html: 'enumerate-heading[^>]*>2\.1', guide/fares/index.html: 'enumerate-heading[^>]*>3\.1'}
gen-files:
  options: {scripts: [generate.py]}
  text: "[Tides](tides.md)"
  files:
    generate.py: |
      import mkdocs_gen_files
      with mkdocs_gen_files.open("guide/tides.md", "w") as page:
          page.write("# Tides\n\nZanzibar")
  outputs: {guide/tides/index.html: Zanzibar}
git-revision-date:
  text: On {{ git_revision_date }}
  guides: On 2021-03-04
git-revision-date-localized:
  guides: git-revision-date-localized-plugin[^<]*2021
group:
  options: {enabled: true, plugins: [meta, minify]}
  files: {docs/en/guide/.meta.yml: "description: Zanzibar"}
  guides: Zanzibar
htmlproofer:
  options: {validate_external_urls: false, raise_error_after_finish: true, ignore_urls: ["*openapi.json", "*openapi.yaml"]}
  text: "[Coins](fares.md#coins)"
  guides: "#coins"
include-markdown:
  text: '{% include-markdown "../../en/parts/port.md" %}'
  files: {docs/en/parts/port.md: "[Zanzibar](../crew/rota.md)", docs/en/crew/rota.md: "# Rota\n"}
  guides: href="../../crew/rota/">Zanzibar
literate-nav:
  files:
    docs/en/SUMMARY.md: |
      * [Home](index.md)
      * [Zulu](guide/start.md)
      * [Alpha](guide/fares.md)
      * [Endpoints](reference/index.md)
  outputs: {index.html: md-nav--primary.*Zulu.*Alpha.*Endpoints}
llmstxt:
  options: {full_output: llms-full.txt, sections: {Chosen: [guide/*.md]}}
  outputs: {llms.txt: Chosen.*fares, llms-full.txt: Pay aboard}
macros:
  settings: {extra: {port: Zanzibar}}
  text: To {{ port }}.
  guides: To Zanzibar
macros with other delimiters:
  plugins: {macros: {j2_variable_start_string: "[[", j2_variable_end_string: "]]"}}
  settings: {extra: {port: Zanzibar}}
  text: To [[ port ]].
  guides: To Zanzibar
markdown-exec:
  text: "```python exec=\"on\"\nprint(open('port.txt').read())\n```"
  files: {port.txt: Zanzibar}
  guides: Zanzibar
minify:
  options: {minify_html: true, minify_css: true, cache_safe: true, css_files: [own.css]}
  settings: {extra_css: [own.css]}
  files: {docs/en/own.css: "p { color: teal; }", docs/uk/own.css: "p { color: teal; }"}
  guides: own\.\w+\.min\.css
  outputs: {own.*.min.css: "color:teal"}
mkdocstrings:
  options: {handlers: {python: {paths: [src]}}}
  text: "::: ferry"
  files: {src/ferry.py: '"""Sails to Zanzibar."""'}
  guides: Sails to Zanzibar
monorepo:
  settings: {nav: [index.md, guide/start.md, guide/fares.md, reference/index.md, Crew: "!include ./crew/mkdocs.yml"]}
  files: {crew/mkdocs.yml: "site_name: crew\nnav: [index.md]\n", crew/docs/index.md: "# Crew\n\nZanzibar\n"}
  guides: Crew
  outputs: {crew/index.html: Zanzibar}
open-in-new-tab:
  guides: open_in_new_tab.js
  outputs: {js/open_in_new_tab.js: _blank}
print-site:
  outputs: {print_page/index.html: Pay aboard}
rss:
  outputs: {feed_rss_created.xml: "<title>Fares((?!</item>).)*Mar 2021"}
section-index:
  settings: {theme: {name: material, font: false}}
  files: {docs/en/guide/index.md: "# Guide\n"}
  outputs: {index.html: 'md-nav--primary.*href="guide/" class="md-nav__link((?!</a>).)*Guide.*href="guide/fares/".*<article'}
section-index with a nav:
  plugins: {section-index: {}}
  settings:
    theme: {name: material, font: false}
    nav: [index.md, Guide: [guide/start.md, guide/fares.md], reference/index.md]
  outputs: {index.html: 'href="guide/start/" class="md-nav__link((?!</a>).)*Guide'}
table-reader:
  text: "{{ read_csv('tables/ports.csv') }}"
  files: {tables/ports.csv: "port\nZanzibar\n"}
  guides: Zanzibar</td>
