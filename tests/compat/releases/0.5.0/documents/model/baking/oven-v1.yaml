# yaml-language-server: $schema=../.schema/resource.json
group: baking.example.com
version: v1
kind: Oven
plural: ovens
scope: Namespaced
source: crds
storage: true
definitions:
- name: com.example.baking.v1.Oven
  kinds:
  - {group: baking.example.com, version: v1, kind: Oven}
  description: An oven bakes loaves.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: kind
    type: string
    description: |-
      The REST resource that this object stands for, written in CamelCase. Servers may infer it from the endpoint to which a client submits requests. The value cannot be changed.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
  - name: metadata
    type: io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta
    description: |-
      Standard metadata of the object.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
  - name: spec
    type: com.example.baking.v1.Oven.spec
    description: The settings of the oven.
- name: com.example.baking.v1.Oven.spec
  heading: Oven.spec
  fields:
  - name: heat
    type: integer
    description: The temperature in degrees.
- name: com.example.baking.v1.OvenList
  kinds:
  - {group: baking.example.com, version: v1, kind: OvenList}
  description: A list of Oven objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]com.example.baking.v1.Oven'
    required: true
    description: The Oven objects in the list.
  - name: kind
    type: string
    description: |-
      The REST resource that this object stands for, written in CamelCase. Servers may infer it from the endpoint to which a client submits requests. The value cannot be changed.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
  - name: metadata
    type: io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta
    description: |-
      Standard metadata of the list.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata
operations:
- id: deleteBakingExampleComV1CollectionNamespacedOven
  action: deletecollection
  method: DELETE
  path: /apis/baking.example.com/v1/namespaces/{namespace}/ovens
  kind: {group: baking.example.com, version: v1, kind: Oven}
  description: Delete a collection of Oven objects.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters:
  - namespace
  - pretty
  - continue
  - dryRun
  - fieldSelector
  - gracePeriodSeconds
  - ignoreStoreReadErrorWithClusterBreakingPotential
  - labelSelector
  - limit
  - orphanDependents
  - propagationPolicy
  - resourceVersion
  - resourceVersionMatch
  - sendInitialEvents
  - shardSelector
  - timeoutSeconds
  responses:
  - code: '200'
    description: OK
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Status
  - code: '401'
    description: Unauthorized
- id: listBakingExampleComV1NamespacedOven
  action: list
  method: GET
  path: /apis/baking.example.com/v1/namespaces/{namespace}/ovens
  kind: {group: baking.example.com, version: v1, kind: Oven}
  description: List or watch Oven objects.
  produces: [application/json, application/yaml]
  parameters:
  - namespace
  - pretty
  - allowWatchBookmarks
  - continue
  - fieldSelector
  - labelSelector
  - limit
  - resourceVersion
  - resourceVersionMatch
  - sendInitialEvents
  - shardSelector
  - timeoutSeconds
  - watch
  responses:
  - code: '200'
    description: OK
    type: com.example.baking.v1.OvenList
  - code: '401'
    description: Unauthorized
- id: createBakingExampleComV1NamespacedOven
  action: post
  method: POST
  path: /apis/baking.example.com/v1/namespaces/{namespace}/ovens
  kind: {group: baking.example.com, version: v1, kind: Oven}
  description: Create an Oven.
  body:
    type: com.example.baking.v1.Oven
    required: true
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters: [namespace, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: com.example.baking.v1.Oven
  - code: '201'
    description: Created
    type: com.example.baking.v1.Oven
  - code: '202'
    description: Accepted
    type: com.example.baking.v1.Oven
  - code: '401'
    description: Unauthorized
- id: deleteBakingExampleComV1NamespacedOven
  action: delete
  method: DELETE
  path: /apis/baking.example.com/v1/namespaces/{namespace}/ovens/{name}
  kind: {group: baking.example.com, version: v1, kind: Oven}
  description: Delete an Oven.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters:
  - name.Oven
  - namespace
  - pretty
  - dryRun
  - gracePeriodSeconds
  - ignoreStoreReadErrorWithClusterBreakingPotential
  - orphanDependents
  - propagationPolicy
  responses:
  - code: '200'
    description: OK
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Status
  - code: '202'
    description: Accepted
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Status
  - code: '401'
    description: Unauthorized
- id: readBakingExampleComV1NamespacedOven
  action: get
  method: GET
  path: /apis/baking.example.com/v1/namespaces/{namespace}/ovens/{name}
  kind: {group: baking.example.com, version: v1, kind: Oven}
  description: Read an Oven.
  produces: [application/json, application/yaml]
  parameters: [name.Oven, namespace, pretty]
  responses:
  - code: '200'
    description: OK
    type: com.example.baking.v1.Oven
  - code: '401'
    description: Unauthorized
- id: patchBakingExampleComV1NamespacedOven
  action: patch
  method: PATCH
  path: /apis/baking.example.com/v1/namespaces/{namespace}/ovens/{name}
  kind: {group: baking.example.com, version: v1, kind: Oven}
  description: Update parts of an Oven.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Patch
    required: true
  consumes: [application/apply-patch+yaml, application/json-patch+json, application/merge-patch+json]
  produces: [application/json, application/yaml]
  parameters: [name.Oven, namespace, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: com.example.baking.v1.Oven
  - code: '401'
    description: Unauthorized
- id: replaceBakingExampleComV1NamespacedOven
  action: put
  method: PUT
  path: /apis/baking.example.com/v1/namespaces/{namespace}/ovens/{name}
  kind: {group: baking.example.com, version: v1, kind: Oven}
  description: Replace an Oven.
  body:
    type: com.example.baking.v1.Oven
    required: true
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters: [name.Oven, namespace, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: com.example.baking.v1.Oven
  - code: '201'
    description: Created
    type: com.example.baking.v1.Oven
  - code: '401'
    description: Unauthorized
- id: listBakingExampleComV1OvenForAllNamespaces
  action: list
  method: GET
  path: /apis/baking.example.com/v1/ovens
  kind: {group: baking.example.com, version: v1, kind: Oven}
  description: List or watch Oven objects.
  produces: [application/json, application/yaml]
  parameters:
  - allowWatchBookmarks
  - continue
  - fieldSelector
  - labelSelector
  - limit
  - pretty
  - resourceVersion
  - resourceVersionMatch
  - sendInitialEvents
  - shardSelector
  - timeoutSeconds
  - watch
  responses:
  - code: '200'
    description: OK
    type: com.example.baking.v1.OvenList
  - code: '401'
    description: Unauthorized
