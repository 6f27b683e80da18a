# yaml-language-server: $schema=../.schema/resource.json
group: pottery.example.com
version: v1
kind: Kiln
plural: kilns
scope: Namespaced
source: kiln.yaml
storage: true
definitions:
- name: com.example.pottery.v1.Kiln
  kinds:
  - {group: pottery.example.com, version: v1, kind: Kiln}
  description: A kiln fires pottery.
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
    type: com.example.pottery.v1.Kiln.spec
    description: The settings of the kiln.
- name: com.example.pottery.v1.Kiln.spec
  heading: Kiln.spec
  fields:
  - name: door
    type: string
    description: The door stays locked while the kiln cools.
  - name: fan
    type: string
    description: The fan runs quietly.
  - name: flue
    type: string
    description: The flue opens at dawn.
  - name: glaze
    type: string
    description: The color of the glaze.
  - name: lid
    type: string
    description: The lid must never be lifted during a firing.
  - name: shelf
    type: string
    description: The shelf holds the cups.
  - name: vent
    type: string
    description: The vent opens at night.
- name: com.example.pottery.v1.KilnList
  kinds:
  - {group: pottery.example.com, version: v1, kind: KilnList}
  description: A list of Kiln objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]com.example.pottery.v1.Kiln'
    required: true
    description: The Kiln objects in the list.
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
- id: listPotteryExampleComV1KilnForAllNamespaces
  action: list
  method: GET
  path: /apis/pottery.example.com/v1/kilns
  kind: {group: pottery.example.com, version: v1, kind: Kiln}
  description: List or watch Kiln objects.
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
    type: com.example.pottery.v1.KilnList
  - code: '401'
    description: Unauthorized
- id: deletePotteryExampleComV1CollectionNamespacedKiln
  action: deletecollection
  method: DELETE
  path: /apis/pottery.example.com/v1/namespaces/{namespace}/kilns
  kind: {group: pottery.example.com, version: v1, kind: Kiln}
  description: Delete a collection of Kiln objects.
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
- id: listPotteryExampleComV1NamespacedKiln
  action: list
  method: GET
  path: /apis/pottery.example.com/v1/namespaces/{namespace}/kilns
  kind: {group: pottery.example.com, version: v1, kind: Kiln}
  description: List or watch Kiln objects.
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
    type: com.example.pottery.v1.KilnList
  - code: '401'
    description: Unauthorized
- id: createPotteryExampleComV1NamespacedKiln
  action: post
  method: POST
  path: /apis/pottery.example.com/v1/namespaces/{namespace}/kilns
  kind: {group: pottery.example.com, version: v1, kind: Kiln}
  description: Create a Kiln.
  body:
    type: com.example.pottery.v1.Kiln
    required: true
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters: [namespace, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: com.example.pottery.v1.Kiln
  - code: '201'
    description: Created
    type: com.example.pottery.v1.Kiln
  - code: '202'
    description: Accepted
    type: com.example.pottery.v1.Kiln
  - code: '401'
    description: Unauthorized
- id: deletePotteryExampleComV1NamespacedKiln
  action: delete
  method: DELETE
  path: /apis/pottery.example.com/v1/namespaces/{namespace}/kilns/{name}
  kind: {group: pottery.example.com, version: v1, kind: Kiln}
  description: Delete a Kiln.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters:
  - name.Kiln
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
- id: readPotteryExampleComV1NamespacedKiln
  action: get
  method: GET
  path: /apis/pottery.example.com/v1/namespaces/{namespace}/kilns/{name}
  kind: {group: pottery.example.com, version: v1, kind: Kiln}
  description: Read a Kiln.
  produces: [application/json, application/yaml]
  parameters: [name.Kiln, namespace, pretty]
  responses:
  - code: '200'
    description: OK
    type: com.example.pottery.v1.Kiln
  - code: '401'
    description: Unauthorized
- id: patchPotteryExampleComV1NamespacedKiln
  action: patch
  method: PATCH
  path: /apis/pottery.example.com/v1/namespaces/{namespace}/kilns/{name}
  kind: {group: pottery.example.com, version: v1, kind: Kiln}
  description: Update parts of a Kiln.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Patch
    required: true
  consumes: [application/apply-patch+yaml, application/json-patch+json, application/merge-patch+json]
  produces: [application/json, application/yaml]
  parameters: [name.Kiln, namespace, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: com.example.pottery.v1.Kiln
  - code: '401'
    description: Unauthorized
- id: replacePotteryExampleComV1NamespacedKiln
  action: put
  method: PUT
  path: /apis/pottery.example.com/v1/namespaces/{namespace}/kilns/{name}
  kind: {group: pottery.example.com, version: v1, kind: Kiln}
  description: Replace a Kiln.
  body:
    type: com.example.pottery.v1.Kiln
    required: true
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters: [name.Kiln, namespace, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: com.example.pottery.v1.Kiln
  - code: '201'
    description: Created
    type: com.example.pottery.v1.Kiln
  - code: '401'
    description: Unauthorized
