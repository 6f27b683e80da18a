"""The benchmark (`make bench`). See tools/MEASUREMENTS.md."""
