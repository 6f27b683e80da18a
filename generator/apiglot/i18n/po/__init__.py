"""Read and write PO files, whichever tool saved them last."""
