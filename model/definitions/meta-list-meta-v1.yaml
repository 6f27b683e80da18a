# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta
  description: |-
    ListMeta is the metadata that synthetic resources must have, such as lists and various status objects. A resource may have either ObjectMeta or ListMeta, but not both.
  fields:
  - name: continue
    type: string
    description: |-
      A token with which a client can request more items of this list. It may be set if the user limited the number of returned items; it then shows that more data is available on the server. The value is opaque. A new request to the endpoint from which this list came may use it to get the next set of available objects.

      It may not be possible to continue a consistent list after a change of the server configuration, or when more than a few minutes have passed. In the response to a request with this token, `resourceVersion` has the same value as in the first response, unless the token came from an error message.
  - name: remainingItemCount
    type: integer(int64)
    description: |-
      The number of subsequent items that are not included in this list response. The field is left unset and is omitted from the serialized list in two cases:

      - The request for the list had label or field selectors. The number of remaining items is then unknown.
      - The list is complete, because it is not split into chunks or because this is the last chunk. No items remain then.

      Servers older than v1.15 leave this field unset.

      The field is intended only for estimating how large a collection is. Clients should not expect it to be set or to be exact.
  - name: resourceVersion
    type: string
    description: |-
      A string that identifies the internal version of this object on the server. Clients can use it to determine when objects have changed.

      Clients must treat the value as opaque and pass it back to the server unmodified.

      Set by the system. Read-only.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency
  - name: selfLink
    type: string
    description: |-
      A legacy read-only field.

      Deprecated: the system no longer sets this field.
  - name: shardInfo
    type: io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo
    description: |-
      The shard selector that was applied to this list. The field is set if the list is a subset of the full collection, filtered by a shard selector in the request. The selector is sent back so that clients can check which shard they have received, and can merge the responses for several shards. Clients should not cache the response for a shard as a full representation of the collection.

      Requires the `ShardedListAndWatch` feature gate (beta).

      Since Kubernetes 1.38, this feature gate is on by default.
    since: '1.36'
