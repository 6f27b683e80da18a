# UI strings of the reference pages that were reworded in 0.2.0.
- {old: "Fields of a manifest", new: "Manifest skeleton", last_format: 5}
- {old: "Named by:", new: "Referenced by:"}
- {old: "Named by {names} and {count} more", new: "Referenced by {names} and {count} more"}
- {old: "In {release}: {count}", new: "{count} change in {release}", plural: "{count} changes in {release}"}
- {old: "Types: {count}", new: "{count} type", plural: "{count} types"}
