# yaml-language-server: $schema=../.schema/resource.json
group: light.example.com
version: v2
kind: Lamp
plural: lamps
scope: Namespaced
source: crd.yaml
storage: false
definitions:
- name: com.example.light.v2.Lamp
  kinds:
  - {group: light.example.com, version: v2, kind: Lamp}
  description: A lamp gives light.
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
    type: com.example.light.v2.Lamp.spec
    description: What it should do.
- name: com.example.light.v2.Lamp.spec
  heading: Lamp.spec
  fields:
  - name: age
    type: integer
    description: Hours that it has burnt. Read-only.
  - name: lit
    type: boolean
    description: Whether it shines. Defaults to false.
  - name: secret
    type: string
  - name: watts
    type: integer
    description: The power.
- name: com.example.light.v2.LampList
  kinds:
  - {group: light.example.com, version: v2, kind: LampList}
  description: A list of Lamp objects.
  fields:
  - name: apiVersion
    type: string
    description: |-
      The version of the schema that this representation of the object follows. Servers should convert schemas they recognize to the latest internal form and may refuse values they do not recognize.

      More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
  - name: items
    type: '[]com.example.light.v2.Lamp'
    required: true
    description: The Lamp objects in the list.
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
- id: listLightExampleComV2LampForAllNamespaces
  action: list
  method: GET
  path: /apis/light.example.com/v2/lamps
  kind: {group: light.example.com, version: v2, kind: Lamp}
  description: List or watch Lamp objects.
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
    type: com.example.light.v2.LampList
  - code: '401'
    description: Unauthorized
- id: deleteLightExampleComV2CollectionNamespacedLamp
  action: deletecollection
  method: DELETE
  path: /apis/light.example.com/v2/namespaces/{namespace}/lamps
  kind: {group: light.example.com, version: v2, kind: Lamp}
  description: Delete a collection of Lamp objects.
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
- id: listLightExampleComV2NamespacedLamp
  action: list
  method: GET
  path: /apis/light.example.com/v2/namespaces/{namespace}/lamps
  kind: {group: light.example.com, version: v2, kind: Lamp}
  description: List or watch Lamp objects.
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
    type: com.example.light.v2.LampList
  - code: '401'
    description: Unauthorized
- id: createLightExampleComV2NamespacedLamp
  action: post
  method: POST
  path: /apis/light.example.com/v2/namespaces/{namespace}/lamps
  kind: {group: light.example.com, version: v2, kind: Lamp}
  description: Create a Lamp.
  body:
    type: com.example.light.v2.Lamp
    required: true
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters: [namespace, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: com.example.light.v2.Lamp
  - code: '201'
    description: Created
    type: com.example.light.v2.Lamp
  - code: '202'
    description: Accepted
    type: com.example.light.v2.Lamp
  - code: '401'
    description: Unauthorized
- id: deleteLightExampleComV2NamespacedLamp
  action: delete
  method: DELETE
  path: /apis/light.example.com/v2/namespaces/{namespace}/lamps/{name}
  kind: {group: light.example.com, version: v2, kind: Lamp}
  description: Delete a Lamp.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters:
  - name.Lamp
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
- id: readLightExampleComV2NamespacedLamp
  action: get
  method: GET
  path: /apis/light.example.com/v2/namespaces/{namespace}/lamps/{name}
  kind: {group: light.example.com, version: v2, kind: Lamp}
  description: Read a Lamp.
  produces: [application/json, application/yaml]
  parameters: [name.Lamp, namespace, pretty]
  responses:
  - code: '200'
    description: OK
    type: com.example.light.v2.Lamp
  - code: '401'
    description: Unauthorized
- id: patchLightExampleComV2NamespacedLamp
  action: patch
  method: PATCH
  path: /apis/light.example.com/v2/namespaces/{namespace}/lamps/{name}
  kind: {group: light.example.com, version: v2, kind: Lamp}
  description: Update parts of a Lamp.
  body:
    type: io.k8s.apimachinery.pkg.apis.meta.v1.Patch
    required: true
  consumes: [application/apply-patch+yaml, application/json-patch+json, application/merge-patch+json]
  produces: [application/json, application/yaml]
  parameters: [name.Lamp, namespace, pretty, dryRun, fieldManager.patch, fieldValidation, force]
  responses:
  - code: '200'
    description: OK
    type: com.example.light.v2.Lamp
  - code: '401'
    description: Unauthorized
- id: replaceLightExampleComV2NamespacedLamp
  action: put
  method: PUT
  path: /apis/light.example.com/v2/namespaces/{namespace}/lamps/{name}
  kind: {group: light.example.com, version: v2, kind: Lamp}
  description: Replace a Lamp.
  body:
    type: com.example.light.v2.Lamp
    required: true
  consumes: [application/json, application/yaml]
  produces: [application/json, application/yaml]
  parameters: [name.Lamp, namespace, pretty, dryRun, fieldManager, fieldValidation]
  responses:
  - code: '200'
    description: OK
    type: com.example.light.v2.Lamp
  - code: '201'
    description: Created
    type: com.example.light.v2.Lamp
  - code: '401'
    description: Unauthorized
