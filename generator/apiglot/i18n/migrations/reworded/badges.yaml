# Badges that gained a qualifier.
- old: "immutable"
  old_context: field
  new: "immutable in {kind}"
  suffix: " ({kind})"
  last_format: 5
- old: "read-only"
  old_context: field
  new: "read-only in {kind}"
  suffix: " ({kind})"
  last_format: 5
- old: "default {value}"
  new: "default {value} in {kind}"
  suffix: " ({kind})"
  last_format: 5
# Beside "beta", the old wording read as "beta since".
- old: "since {release}"
  new: "added in {release}"
