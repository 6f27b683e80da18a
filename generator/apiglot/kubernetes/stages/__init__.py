"""The stage, feature gate and first release of Kubernetes' own fields, from tables and not from descriptions."""
