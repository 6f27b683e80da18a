# yaml-language-server: $schema=.schema/parameters.json
parameters:
- key: allowWatchBookmarks
  name: allowWatchBookmarks
  in: query
  type: boolean
  description: |-
    Requests watch events of the type `BOOKMARK`. A server that does not implement bookmarks may ignore this flag. Bookmarks are sent at the discretion of the server. Clients should not assume that bookmarks are returned at a specific interval, and may not assume that the server sends any `BOOKMARK` event during a session. If the request is not a watch, this parameter is ignored.
- key: continue
  name: continue
  in: query
  type: string
  description: |-
    This token should be set to retrieve more results of a list from the server. The server defines its value. Clients may therefore only use a value from a previous query result, and all query parameters except `continue` must be identical to those of that query. The server may reject a value that it does not recognize.

    A value can become invalid because it expires (generally after five to fifteen minutes) or because the configuration of the server changes. The server then responds with a 410 ResourceExpired error and a `continue` token. A client that needs a consistent list must restart the list without `continue`. Any other client may send a list request with the token from the 410 error. The server then responds with a list that starts from the next key, but is taken from the latest snapshot. That list is inconsistent with the previous list results: objects that were created, modified or deleted since the first list request are included, as long as their keys come after the "next key".

    If `watch` is `true`, this parameter is not supported. From the last `resourceVersion` that the server returned, clients may start a watch without missing any modifications.
- key: dryRun
  name: dryRun
  in: query
  type: string
  description: |-
    If present, modifications are not persisted. An invalid or unrecognized value results in an error response, and the request is not processed further.

    Valid values:

    - `All`: all stages of the dry run are processed.
- key: fieldManager
  name: fieldManager
  in: query
  type: string
  description: |-
    The name of the actor or entity that makes these changes. The value must have at most 128 characters and contain only printable characters, as defined by https://golang.org/pkg/unicode/#IsPrint.
- key: fieldManager.patch
  name: fieldManager
  in: query
  type: string
  description: |-
    The name of the actor or entity that makes these changes. The value must have at most 128 characters and contain only printable characters, as defined by https://golang.org/pkg/unicode/#IsPrint.

    Apply requests (`application/apply-patch+yaml`) require it. For patches of other types (`JsonPatch`, `MergePatch`, `StrategicMergePatch`), it is optional.
- key: fieldSelector
  name: fieldSelector
  in: query
  type: string
  description: |-
    Restricts the list to objects whose fields match this selector. By default, all objects are returned.
- key: fieldValidation
  name: fieldValidation
  in: query
  type: string
  description: |-
    How the server handles objects in the request (POST, PUT or PATCH) that contain unknown or duplicate fields.

    Valid values:

    - `Ignore`: unknown fields are ignored and silently dropped from the object. Of duplicate fields, all except the last one that the decoder encounters are ignored. This is the default before v1.23.
    - `Warn`: in the standard warning response header, the server sends a warning for each unknown field that it drops from the object, and also for each duplicate field. The request still succeeds if there are no other errors. Of duplicate fields, only the last one is persisted. This is the default in v1.23 and later.
    - `Strict`: if any unknown fields would be dropped, or if duplicate fields are present, the request fails with a BadRequest error. The error contains all unknown and duplicate fields that the server encountered.
- key: force
  name: force
  in: query
  type: boolean
  description: |-
    Forces an apply request: the user reacquires conflicting fields that are owned by other people. For patch requests that are not apply requests, this flag must be unset.
- key: gracePeriodSeconds
  name: gracePeriodSeconds
  in: query
  type: integer
  description: |-
    The number of seconds after which the object should be deleted. The value must be a non-negative integer. The value 0 means that the object is deleted immediately. If no value is specified, the default grace period applies: that of the object if it has one, otherwise that of its type.
- key: ignoreStoreReadErrorWithClusterBreakingPotential
  name: ignoreStoreReadErrorWithClusterBreakingPotential
  in: query
  type: boolean
  description: |-
    If `true`, the resource is deleted unsafely when normal deletion fails with a corrupt object error. The resource is corrupt if it cannot be retrieved successfully from the underlying storage for one of these reasons:

    - Its data cannot be transformed, for example because decryption fails.
    - It cannot be decoded into an object.

    Note: unsafe deletion ignores the constraints of finalizers, does not check preconditions, and removes the object from storage.

    WARNING: the cluster may break if the workload that is associated with the unsafely deleted resource relies on the normal deletion flow. Do not use this option unless you REALLY know what you are doing.

    Defaults to `false`; to enable it, the user must opt in.
- key: labelSelector
  name: labelSelector
  in: query
  type: string
  description: |-
    Restricts the list to objects whose labels match this selector. By default, all objects are returned.
- key: limit
  name: limit
  in: query
  type: integer
  description: |-
    The maximum number of items that a list call returns. If there are more items, the server sets `continue` in the list metadata. With this value and the same initial query, the next set of results can be retrieved. If all requested objects are filtered out, a list may contain fewer items than the limit, or even no items. To determine whether more results are available, clients should use only the presence of `continue`. If `limit` is specified and `continue` is empty, clients may assume that there are no more results.

    Servers may choose not to support `limit`; they then return all available results. If `watch` is `true`, this parameter is not supported.

    The server guarantees that the objects that are returned with `continue` are identical to those that a single list call without a limit returns. Later, continued requests do not include objects that were created, modified or deleted since the first request was issued. This is sometimes called a consistent snapshot. A client that uses `limit` to receive a very large result in smaller chunks can thus be sure to see every object. If objects are updated while a list is retrieved in chunks, the server returns the version that was present when the first list result was calculated.
- key: name.Kiln
  name: name
  in: path
  type: string
  required: true
  description: The name of the Kiln.
- key: name.Wheel
  name: name
  in: path
  type: string
  required: true
  description: The name of the Wheel.
- key: orphanDependents
  name: orphanDependents
  in: query
  type: boolean
  description: |-
    Whether dependent objects are orphaned. If `true`, the `orphan` finalizer is added to the list of finalizers of the object. If `false`, it is removed from that list.

    Only one of `orphanDependents` and `propagationPolicy` may be set.

    Deprecated: since version 1.7, use `propagationPolicy` instead.
- key: pretty
  name: pretty
  in: query
  type: string
  description: |-
    If `true`, the output is pretty-printed.

    Defaults to `false`, except if the user agent indicates a browser or a command-line HTTP tool (curl and wget).
- key: propagationPolicy
  name: propagationPolicy
  in: query
  type: string
  description: |-
    Whether and how garbage collection is performed. The default policy depends on the finalizers that are already set in `metadata.finalizers` and on the default policy for the resource.

    Only one of `orphanDependents` and `propagationPolicy` may be set.

    Valid values:

    - `Orphan`: the dependents are orphaned.
    - `Background`: the garbage collector deletes the dependents in the background.
    - `Foreground`: the deletion cascades; all dependents are deleted in the foreground.
- key: resourceVersion
  name: resourceVersion
  in: query
  type: string
  description: |-
    Restricts the resource versions from which a request may be served.

    Unset by default.

    More info: https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions
- key: resourceVersionMatch
  name: resourceVersionMatch
  in: query
  type: string
  description: |-
    How `resourceVersion` is applied to list calls. Setting this parameter is highly recommended for list calls in which `resourceVersion` is set.

    Unset by default.

    More info: https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions
- key: sendInitialEvents
  name: sendInitialEvents
  in: query
  type: boolean
  description: |-
    If `true`, a watch begins with synthetic events that show the current state of the collection. `sendInitialEvents=true` may be combined with `watch=true`. After all synthetic events for the objects in the collection have been sent, a synthetic `BOOKMARK` event is sent. It reports the ResourceVersion (RV) that corresponds to the set of objects, and it carries the annotation `"k8s.io/initial-events-end": "true"`. After that, the watch stream continues as usual and sends watch events for changes (after the RV) to the watched objects.

    If `sendInitialEvents` is set, `resourceVersionMatch` must also be set. The watch request then has this meaning:

    - `resourceVersionMatch` is `NotOlderThan`: the data must be at least as new as the `resourceVersion` that the request provides. The bookmark event is sent once the state is synced to a `resourceVersion` that is at least as fresh as the one in the request. If `resourceVersion` is unset, this means "consistent read", and the bookmark event is sent once the state is synced to a moment that is not earlier than the start of the processing of the request.
    - `resourceVersionMatch` has any other value or is unset: an Invalid error is returned.

    Defaults to `true` for `resourceVersion=""` and for `resourceVersion="0"` (for backward compatibility), and `false` otherwise.
- key: shardSelector
  name: shardSelector
  in: query
  type: string
  description: |-
    Restricts the list to one shard of the objects, described by a CEL expression. Each call of `shardRange()` selects a range of hashes. To select several ranges, join the calls with `||` (logical OR):

    ```
    shardRange(object.metadata.uid, '0x0', '0x2000000000000000')
    shardRange(object.metadata.uid, '0x0', '0x2000000000000000') || shardRange(object.metadata.uid, '0xe000000000000000', '0x10000000000000000')
    ```

    Field paths use CEL syntax and are rooted at the object (for example, `object.metadata.uid`). They do NOT use the format of `fieldSelector` (`metadata.uid`). These paths are supported at present:

    - `object.metadata.uid`
    - `object.metadata.namespace`

    The two bounds of a hash range, hexStart and hexEnd, are CEL string literals in single quotes, with the prefix `0x`. hexStart is the lower bound (inclusive) and hexEnd is the upper bound (exclusive) in the hash space (64-bit FNV-1a). The full range of hashes is `[0x0, 0x10000000000000000)`; its exclusive upper bound is equal to 2^64.

    Example of a split into 2 shards:

    ```
    replica A: shardRange(object.metadata.uid, '0x0000000000000000', '0x8000000000000000')
    replica B: shardRange(object.metadata.uid, '0x8000000000000000', '0x10000000000000000')
    ```

    Example of a split into 4 shards:

    ```
    replica A: shardRange(object.metadata.uid, '0x0000000000000000', '0x4000000000000000')
    replica B: shardRange(object.metadata.uid, '0x4000000000000000', '0x8000000000000000')
    replica C: shardRange(object.metadata.uid, '0x8000000000000000', '0xc000000000000000')
    replica D: shardRange(object.metadata.uid, '0xc000000000000000', '0x10000000000000000')
    ```

    Requires the `ShardedListAndWatch` feature gate (alpha).
- key: timeoutSeconds
  name: timeoutSeconds
  in: query
  type: integer
  description: |-
    The timeout of a list or watch call, in seconds. It limits the duration of the call, whether there is activity or not.
- key: watch
  name: watch
  in: query
  type: boolean
  description: |-
    Watches the described resources and returns their changes as a stream of notifications. The notifications report additions, updates and removals. Specify `resourceVersion` as well.
