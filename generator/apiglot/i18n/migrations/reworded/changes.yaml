- old: '{label} has one more validation rule: {revision}'
  new: '{label} has a new validation rule: {revision}'
- old: '{label} has one validation rule less: {base}'
  new: 'A validation rule of {label} was removed: {base}'
- old: '{label} has one more choice to make: {revision}'
  new: '{label} has a new choice between fields: {revision}'
- old: '{label} has one choice less to make: {base}'
  new: '{label} no longer has a choice between fields: {base}'
- old: '{label} has to fit one more schema: {revision}'
  new: '{label} must match an additional schema: {revision}'
- old: '{label} need not fit {base} any more'
  new: '{label} no longer has to match the schema {base}'
- old: '{label} need not match {base} any more'
  new: '{label} no longer has to match {base}'
- old: '{label} no longer stands for {base}'
  new: '{label} is no longer registered as {base}'
- old: '{label} stands for {revision} too'
  new: '{label} is also registered as {revision}'
- old: '{label} is of {revision}, no longer of {base}'
  new: The kind of {label} changed from {base} to {revision}
- old: The keys by which items of {label} are told apart changed from {base} to {revision}
  new: The list keys of {label} changed from {base} to {revision}
- old: "The parameter {label} is new and required"
  new: "Added the required parameter {label}"
- old: "The parameter {label} is new"
  new: "Added the parameter {label}"
- old: "The version is served now"
  new: "The version is now served"
- old: "{label} is deprecated now"
  new: "{label} is now deprecated"
- old: "{label} is read-only now"
  new: "{label} is now read-only"
- old: "{label} may be null now"
  new: "{label} may now be null"
- old: "{label} keeps unknown fields now"
  new: "{label} now keeps unknown fields"
- old: "{label} has to be a whole object now, with apiVersion and kind"
  new: "{label} must now be a complete object, with apiVersion and kind"
- old: "{label} need not be a whole object any more"
  new: "{label} no longer has to be a complete object"
- old: "{label} allows {revision} too"
  new: "{label} now also allows {revision}"
- old: "{label} can be {revision} too"
  new: "{label} can now also be {revision}"
- old: "{label} has to match {revision} now"
  new: "{label} must now match {revision}"
- old: "{label} takes no body any more (it was {base})"
  new: "{label} no longer takes a body (it was {base})"
- old: "{label} has the media type {revision} too"
  new: "{label} now also has the media type {revision}"
- old: "{label} changed from {base} to {revision}, and no rule says what that means"
  new: "{label} changed from {base} to {revision}; the effect is unknown"
# Only an API without kinds has the shorter sentence.
- old: 'What each release added, changed and removed, by kind.'
  new: 'What each release added, changed and removed.'
  last_format: 9
