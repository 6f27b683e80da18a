"""The benchmark (`make bench`) and the Zensical canary (`make canary`). See docs/en/guides/performance.md."""
