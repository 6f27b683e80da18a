"""Support the nav files with which two plugins order a folder: `.pages` of awesome-pages, `.nav.yml` of awesome-nav.

The plugins themselves build the navigation, in every language.

syntax.py     finds and reads the files
borrowing.py  before the plugins run, gives them the files of the source language, adapted to another language's pages
layout.py     after they have run, restores translated titles, and arranges the reference within their navigation
"""
