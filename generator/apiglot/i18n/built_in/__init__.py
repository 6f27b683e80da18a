"""The translations that ship with Apiglot, in locales/built-in/. CONTRIBUTING.md says how to edit them."""
