# yaml-language-server: $schema=../.schema/resource.json
group: studio.example.com
version: v1
kind: Kiln
plural: kilns
scope: Cluster
source: api
storage: true
definitions:
- name: com.example.studio.v1.Kiln
  kinds:
  - {group: studio.example.com, version: v1, kind: Kiln}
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
    type: com.example.studio.v1.Kiln.spec
- name: com.example.studio.v1.Kiln.spec
  heading: Kiln.spec
  fields:
  - name: fuel
    type: string
    description: The fuel of the kiln.
- name: com.example.studio.v1.KilnList
  kinds:
  - {group: studio.example.com, version: v1, kind: KilnList}
  description: A list of Kiln objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]com.example.studio.v1.Kiln'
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
- id: deleteStudioExampleComV1CollectionKiln
  action: deletecollection
  method: DELETE
  path: /apis/studio.example.com/v1/kilns
  kind: {group: studio.example.com, version: v1, kind: Kiln}
  description: Delete a collection of Kiln objects.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters:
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
- id: listStudioExampleComV1Kiln
  action: list
  method: GET
  path: /apis/studio.example.com/v1/kilns
  kind: {group: studio.example.com, version: v1, kind: Kiln}
  description: List or watch Kiln objects.
  produces: [application/json, application/yaml]
  parameters:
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
    type: com.example.studio.v1.KilnList
  - code: '401'
    description: Unauthorized
- id: createStudioExampleComV1Kiln
  action: post
  method: POST
  path: /apis/studio.example.com/v1/kilns
  kind: {group: studio.example.com, version: v1, kind: Kiln}
  description: Create a Kiln.
  body:
    type: com.example.studio.v1.Kiln
    required: true
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters: [pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: com.example.studio.v1.Kiln
  - code: '201'
    description: Created
    type: com.example.studio.v1.Kiln
  - code: '202'
    description: Accepted
    type: com.example.studio.v1.Kiln
  - code: '401'
    description: Unauthorized
- id: deleteStudioExampleComV1Kiln
  action: delete
  method: DELETE
  path: /apis/studio.example.com/v1/kilns/{name}
  kind: {group: studio.example.com, version: v1, kind: Kiln}
  description: Delete a Kiln.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters:
  - name.Kiln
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
- id: readStudioExampleComV1Kiln
  action: get
  method: GET
  path: /apis/studio.example.com/v1/kilns/{name}
  kind: {group: studio.example.com, version: v1, kind: Kiln}
  description: Read a Kiln.
  produces: [application/json, application/yaml]
  parameters: [name.Kiln, pretty]
  responses:
  - code: '200'
    description: OK
    type: com.example.studio.v1.Kiln
  - code: '401'
    description: Unauthorized
- id: patchStudioExampleComV1Kiln
  action: patch
  method: PATCH
  path: /apis/studio.example.com/v1/kilns/{name}
  kind: {group: studio.example.com, version: v1, kind: Kiln}
  description: Update parts of a Kiln.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Patch
    required: true
  consumes: [application/apply-patch+yaml, application/json-patch+json, application/merge-patch+json]
  produces: [application/json, application/yaml]
  parameters: [name.Kiln, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: com.example.studio.v1.Kiln
  - code: '401'
    description: Unauthorized
- id: replaceStudioExampleComV1Kiln
  action: put
  method: PUT
  path: /apis/studio.example.com/v1/kilns/{name}
  kind: {group: studio.example.com, version: v1, kind: Kiln}
  description: Replace a Kiln.
  body:
    type: com.example.studio.v1.Kiln
    required: true
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters: [name.Kiln, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: com.example.studio.v1.Kiln
  - code: '201'
    description: Created
    type: com.example.studio.v1.Kiln
  - code: '401'
    description: Unauthorized
