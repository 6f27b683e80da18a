"""Translated text: how it is read, and how it is put into a description."""
