# yaml-language-server: $schema=.schema/operations.json
# The operations of every resource. To add a query parameter, define it in parameters.yaml and put its key in a group.
parameter_groups:
  list:
  - continue
  - fieldSelector
  - labelSelector
  - limit
  - resourceVersion
  - resourceVersionMatch
  - sendInitialEvents
  - shardSelector
  - timeoutSeconds
  watch: [allowWatchBookmarks, watch]
  write: [dryRun, fieldManager, fieldValidation]
  patch: [dryRun, fieldManager.patch, fieldValidation, force]
  delete: [dryRun, gracePeriodSeconds, ignoreStoreReadErrorWithClusterBreakingPotential, orphanDependents, propagationPolicy]
sets:
  flowcontrol:
    extends: kubernetes
    values: {group_version: FlowcontrolApiserverV1}
  storage:
    extends: kubernetes
    values: {group_version: StorageV1, deleted_type: <<type>>}
  # A built-in kind has more media types than a custom resource, and the deprecated watch paths.
  kubernetes:
    extends: standard
    values:
      deleted_type: Status
      listed: <<kind>> objects
      watched: a list of <<kind>> objects
    all:
      produces: [application/cbor, application/json, application/vnd.kubernetes.protobuf, application/yaml]
    change:
      create: {consumes: ['*/*']}
      replace: {consumes: ['*/*']}
      replace-status: {consumes: ['*/*']}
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
      list:
        description: List or watch <<listed>>.
        produces: [application/cbor, application/cbor-seq, application/json, application/json;stream=watch,
          application/vnd.kubernetes.protobuf, application/vnd.kubernetes.protobuf;stream=watch, application/yaml]
      list-all-namespaces:
        description: List or watch the <<kind>> objects of all namespaces.
        produces: [application/cbor, application/cbor-seq, application/json, application/json;stream=watch,
          application/vnd.kubernetes.protobuf, application/vnd.kubernetes.protobuf;stream=watch, application/yaml]
    add:
      watch:
        id: watch<<group_version>><<namespaced>><<kind>>
        action: watch
        path: <<base>>/watch/<<collection>>/{name}
        description: |-
          Watch the changes to <<a_kind>>.

          Deprecated: use a list operation with the `watch` parameter instead. Select the single object with the `fieldSelector` parameter.
        parameter_groups: [output, list, watch]
        produces: [application/cbor, application/cbor-seq, application/json, application/json;stream=watch,
          application/vnd.kubernetes.protobuf, application/vnd.kubernetes.protobuf;stream=watch, application/yaml]
        responses:
        - {code: 200, description: OK, type: WatchEvent}
        - {code: 401, description: Unauthorized}
      watch-list:
        id: watch<<group_version>><<namespaced>><<kind>>List
        action: watchlist
        path: <<base>>/watch/<<collection>>
        description: |-
          Watch the individual changes to <<watched>>.

          Deprecated: use a list operation with the `watch` parameter instead.
        parameter_groups: [output, list, watch]
        produces: [application/cbor, application/cbor-seq, application/json, application/json;stream=watch,
          application/vnd.kubernetes.protobuf, application/vnd.kubernetes.protobuf;stream=watch, application/yaml]
        responses:
        - {code: 200, description: OK, type: WatchEvent}
        - {code: 401, description: Unauthorized}
      watch-all-namespaces:
        when: namespaced
        id: watch<<group_version>><<kind>>ListForAllNamespaces
        action: watchlist
        path: <<base>>/watch/<<plural>>
        description: |-
          Watch the individual changes to the <<kind>> objects of all namespaces.

          Deprecated: use a list operation with the `watch` parameter instead.
        parameter_groups: [output, list, watch]
        produces: [application/cbor, application/cbor-seq, application/json, application/json;stream=watch,
          application/vnd.kubernetes.protobuf, application/vnd.kubernetes.protobuf;stream=watch, application/yaml]
        responses:
        - {code: 200, description: OK, type: WatchEvent}
        - {code: 401, description: Unauthorized}
