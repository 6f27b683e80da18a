"""Plan exports for other sites. layouts.py chooses their pages and files, and old_links.py forwards adopted pages."""
