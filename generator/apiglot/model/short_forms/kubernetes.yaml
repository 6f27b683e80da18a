# How the kinds of Kubernetes itself differ from custom resources. tests/model/short_forms/test_kubernetes_sets.py
# compares the result with Kubernetes' OpenAPI document.
sets:
  standard:
    extends: standard
    values:
      group_version: <<short_group_version>>
    all:
      produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
    change:
      list:
        produces: [application/cbor, application/cbor-seq, application/json, application/json;stream=watch,
          application/vnd.kubernetes.protobuf, application/vnd.kubernetes.protobuf;stream=watch, application/yaml]
      list-all-namespaces:
        produces: [application/cbor, application/cbor-seq, application/json, application/json;stream=watch,
          application/vnd.kubernetes.protobuf, application/vnd.kubernetes.protobuf;stream=watch, application/yaml]
      create: {consumes: ['*/*']}
      replace: {consumes: ['*/*']}
      replace-status: {consumes: ['*/*']}
      replace-scale: {consumes: ['*/*']}
      delete-collection: {consumes: ['*/*']}
      delete:
        consumes: ['*/*']
        responses:
        - {code: 200, description: OK, type: <<deleted_type>>}
        - {code: 202, description: Accepted, type: <<deleted_type>>}
        - {code: 401, description: Unauthorized}
      patch:
        consumes: [application/apply-patch+cbor, application/apply-patch+yaml, application/json-patch+json,
          application/merge-patch+json, application/strategic-merge-patch+json]
        responses:
        - {code: 200, description: OK, type: <<type>>}
        - {code: 201, description: Created, type: <<type>>}
        - {code: 401, description: Unauthorized}
      patch-status:
        consumes: [application/apply-patch+cbor, application/apply-patch+yaml, application/json-patch+json,
          application/merge-patch+json, application/strategic-merge-patch+json]
        responses:
        - {code: 200, description: OK, type: <<type>>}
        - {code: 201, description: Created, type: <<type>>}
        - {code: 401, description: Unauthorized}
      patch-scale:
        consumes: [application/apply-patch+cbor, application/apply-patch+yaml, application/json-patch+json,
          application/merge-patch+json, application/strategic-merge-patch+json]
        responses:
        - {code: 200, description: OK, type: io.k8s.api.autoscaling.v1.Scale}
        - {code: 201, description: Created, type: io.k8s.api.autoscaling.v1.Scale}
        - {code: 401, description: Unauthorized}
# The set `kubernetes` adds these. In `standard`, they would undo a set that drops or withholds `read` or `list`.
watches:
  all:
    parameter_groups: [output, list, watch]
    produces: [application/cbor, application/cbor-seq, application/json, application/json;stream=watch,
      application/vnd.kubernetes.protobuf, application/vnd.kubernetes.protobuf;stream=watch, application/yaml]
    responses:
    - {code: 200, description: OK, type: io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent}
    - {code: 401, description: Unauthorized}
  add:
    watch:
      id: watch<<group_version>><<namespaced>><<kind>>
      action: watch
      path: <<base>>/watch/<<collection>>/{name}
      description: |-
        Watch the changes to <<a_kind>>.

        Deprecated: use a list operation with the `watch` parameter instead. Select the single object with the `fieldSelector` parameter.
    watch-list:
      id: watch<<group_version>><<namespaced>><<kind>>List
      action: watchlist
      path: <<base>>/watch/<<collection>>
      description: |-
        Watch the individual changes to a list of <<kind>> objects.

        Deprecated: use a list operation with the `watch` parameter instead.
    watch-all-namespaces:
      when: namespaced
      id: watch<<group_version>><<kind>>ListForAllNamespaces
      action: watchlist
      path: <<base>>/watch/<<plural>>
      description: |-
        Watch the individual changes to a list of <<kind>> objects.

        Deprecated: use a list operation with the `watch` parameter instead.
