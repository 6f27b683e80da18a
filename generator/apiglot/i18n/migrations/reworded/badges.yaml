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
# Beside "default `false`", the old wordings read as if the field itself were switched on.
- old: "In Kubernetes: on by default from {on}"
  new: "In Kubernetes: available by default from {on}"
- old: "In Kubernetes: added in {added}, on by default from {on}"
  new: "In Kubernetes: added in {added}, available by default from {on}"
- old: "In Kubernetes: added in {added}, on by default from {on}, stable from {stable}"
  new: "In Kubernetes: added in {added}, available by default from {on}, stable from {stable}"
