"""Report the translations that a guide refuses, or shows without a link."""
