"""The benchmark (`make bench`). See MEASUREMENTS.md."""
