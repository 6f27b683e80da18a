INHERIT: mkdocs.yml
site_name: 쿠버네티스 API 레퍼런스
# site_url: https://example.org/ko/  # the public URL, ending with the locale
docs_dir: docs/ko
site_dir: site/ko
theme:
  language: ko
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: custom
      accent: custom
      toggle: {icon: material/moon-waning-crescent, name: 다크 모드로 전환}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: custom
      accent: custom
      toggle: {icon: material/white-balance-sunny, name: 라이트 모드로 전환}
markdown_extensions:
  toc:
    permalink_title: 이 절의 링크
