"""A locale's glossary. terms.py has its records and parser, and spreadsheet.py reads the dialects of CSV."""
