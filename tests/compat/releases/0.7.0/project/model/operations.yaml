parameter_groups:
  list: [<<built_in>>, room]
  rooms: [room]
sets:
  standard:
    extends: standard
    drop: [delete-collection]
  small:
    extends: standard
    drop: [list-all-namespaces, create, replace, patch, delete, replace-status, patch-status]
    all: {description: Only for small stoves.}
    add:
      sweep: {id: sweep<<kind>>, method: POST, path: <<base>>/<<plural>>/sweep, when: namespaced, parameter_groups: [rooms]}
      cap: {id: cap<<kind>>, method: POST, path: <<base>>/<<plural>>/cap, when: cluster}
