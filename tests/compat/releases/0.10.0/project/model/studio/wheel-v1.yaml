# yaml-language-server: $schema=../.schema/resource.json
group: studio.example.com
version: v1
kind: Wheel
plural: wheels
scope: Cluster
source: wheels
storage: true
definitions:
- name: com.example.studio.v1.Wheel
  kinds:
  - {group: studio.example.com, version: v1, kind: Wheel}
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
- name: com.example.studio.v1.WheelList
  kinds:
  - {group: studio.example.com, version: v1, kind: WheelList}
  description: A list of Wheel objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]com.example.studio.v1.Wheel'
    required: true
    description: The Wheel objects in the list.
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
- id: deleteStudioExampleComV1CollectionWheel
  action: deletecollection
  method: DELETE
  path: /apis/studio.example.com/v1/wheels
  kind: {group: studio.example.com, version: v1, kind: Wheel}
  description: Delete a collection of Wheel objects.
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
- id: listStudioExampleComV1Wheel
  action: list
  method: GET
  path: /apis/studio.example.com/v1/wheels
  kind: {group: studio.example.com, version: v1, kind: Wheel}
  description: List or watch Wheel objects.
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
    type: com.example.studio.v1.WheelList
  - code: '401'
    description: Unauthorized
- id: createStudioExampleComV1Wheel
  action: post
  method: POST
  path: /apis/studio.example.com/v1/wheels
  kind: {group: studio.example.com, version: v1, kind: Wheel}
  description: Create a Wheel.
  body:
    type: com.example.studio.v1.Wheel
    required: true
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters: [pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: com.example.studio.v1.Wheel
  - code: '201'
    description: Created
    type: com.example.studio.v1.Wheel
  - code: '202'
    description: Accepted
    type: com.example.studio.v1.Wheel
  - code: '401'
    description: Unauthorized
- id: deleteStudioExampleComV1Wheel
  action: delete
  method: DELETE
  path: /apis/studio.example.com/v1/wheels/{name}
  kind: {group: studio.example.com, version: v1, kind: Wheel}
  description: Delete a Wheel.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters:
  - name.Wheel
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
- id: readStudioExampleComV1Wheel
  action: get
  method: GET
  path: /apis/studio.example.com/v1/wheels/{name}
  kind: {group: studio.example.com, version: v1, kind: Wheel}
  description: Read a Wheel.
  produces: [application/json, application/yaml]
  parameters: [name.Wheel, pretty]
  responses:
  - code: '200'
    description: OK
    type: com.example.studio.v1.Wheel
  - code: '401'
    description: Unauthorized
- id: patchStudioExampleComV1Wheel
  action: patch
  method: PATCH
  path: /apis/studio.example.com/v1/wheels/{name}
  kind: {group: studio.example.com, version: v1, kind: Wheel}
  description: Update parts of a Wheel.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Patch
    required: true
  consumes: [application/apply-patch+yaml, application/json-patch+json, application/merge-patch+json]
  produces: [application/json, application/yaml]
  parameters: [name.Wheel, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: com.example.studio.v1.Wheel
  - code: '401'
    description: Unauthorized
- id: replaceStudioExampleComV1Wheel
  action: put
  method: PUT
  path: /apis/studio.example.com/v1/wheels/{name}
  kind: {group: studio.example.com, version: v1, kind: Wheel}
  description: Replace a Wheel.
  body:
    type: com.example.studio.v1.Wheel
    required: true
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters: [name.Wheel, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: com.example.studio.v1.Wheel
  - code: '201'
    description: Created
    type: com.example.studio.v1.Wheel
  - code: '401'
    description: Unauthorized
