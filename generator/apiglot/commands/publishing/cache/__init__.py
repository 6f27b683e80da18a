"""The first stage of an incremental build: each locale's Markdown, indexes and schemas."""
