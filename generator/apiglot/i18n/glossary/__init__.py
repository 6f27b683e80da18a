"""A locale's glossary. terms.py has its records and parser, and spreadsheet.py reads the dialects of CSV.

kind_names.py derives the local names of kinds from it, term_search.py finds a term in any inflected form, and tbx.py
exports it for translation tools. mistakes.py finds the columns and cells that have no effect.
"""
