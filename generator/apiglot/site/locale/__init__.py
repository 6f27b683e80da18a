"""The MkDocs build of one locale: its configuration, hooks, navigation, search and print views."""
