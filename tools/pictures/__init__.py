"""Take the pictures of the README and the manual. `make pictures` runs this package.

`sites` builds the example sites, `camera` cuts pictures from their pages, `labels` marks the parts of a field, and
`album` lists the pictures with their paths.
"""
