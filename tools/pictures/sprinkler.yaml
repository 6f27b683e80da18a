# The CRD in the manual's picture of the two layouts. It repeats a shape, and embeds a Kubernetes type.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: sprinklers.garden.example.org
spec:
  group: garden.example.org
  scope: Namespaced
  names: {kind: Sprinkler, plural: sprinklers, singular: sprinkler}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A Sprinkler waters a bed twice a day.
          type: object
          properties:
            spec:
              description: The desired state of the sprinkler.
              type: object
              properties:
                dawn:
                  description: The first watering.
                  type: object
                  properties: &watering
                    litres: {type: integer}
                    minutes: {type: integer}
                dusk:
                  description: The second watering.
                  type: object
                  properties: *watering
                log:
                  # A PersistentVolumeClaimTemplate. It is large enough to be recognized without its descriptions.
                  description: The volume for the log.
                  type: object
                  required: [spec]
                  properties:
                    metadata: {type: object}
                    spec:
                      type: object
                      properties:
                        accessModes: &strings {type: array, items: &string {type: string}}
                        dataSource:
                          type: object
                          required: [kind, name]
                          properties: {apiGroup: *string, kind: *string, name: *string}
                        dataSourceRef:
                          type: object
                          required: [kind, name]
                          properties: {apiGroup: *string, kind: *string, name: *string, namespace: *string}
                        resources:
                          type: object
                          properties:
                            limits: &map {type: object, additionalProperties: *string}
                            requests: *map
                        selector:
                          type: object
                          properties:
                            matchExpressions:
                              type: array
                              items:
                                type: object
                                required: [key, operator]
                                properties: {key: *string, operator: *string, values: *strings}
                            matchLabels: *map
                        storageClassName: *string
                        volumeAttributesClassName: *string
                        volumeMode: *string
                        volumeName: *string
