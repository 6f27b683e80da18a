"""Find the messages to translate."""
