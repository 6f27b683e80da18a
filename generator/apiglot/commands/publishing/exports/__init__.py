"""Plan exports for other sites. Start at planning.py.

layouts.py chooses their pages and files, destinations.py their folder, and old_links.py forwards adopted pages.
hand_edited.py decides what happens to pages that people wrote in the folder, and archiving.py stores their text before
they are replaced.
"""
