"""The site in all locales: workers, staging, root files and the live preview. MkDocs is not imported here."""
