"""Facts about languages and locales."""
