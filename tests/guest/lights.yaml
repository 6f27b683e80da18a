apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: lamps.lights.example.org
spec:
  group: lights.example.org
  scope: Namespaced
  names: {kind: Lamp, plural: lamps}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A Lamp lights one room.
          type: object
          required: [spec]
          properties:
            spec:
              description: The desired state of the lamp.
              type: object
              required: [brightness]
              properties:
                brightness: {type: integer, minimum: 0, maximum: 100, description: The light output in percent.}
                label:
                  type: string
                  description: 'A template, such as {{ .Name }} or `x`{app=web} -- "quoted" :smile: <name>.'
                timer: {type: string, description: The name of the SunsetTimer that switches this lamp.}
                tls:
                  description: Secures the connection to the bridge.
                  type: object
                  properties:
                    insecure: {type: boolean, default: false, description: Skips verification.}
                    issuers:
                      description: The trusted authorities.
                      type: array
                      items:
                        type: object
                        required: [fingerprint]
                        properties:
                          fingerprint: {type: string, maxLength: 64, description: The digest of the certificate.}
    - name: v1beta1
      served: true
      storage: false
      deprecated: true
      schema:
        openAPIV3Schema:
          description: A Lamp lights one room.
          type: object
          properties:
            oil: {type: string, description: The fuel.}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: sunsettimers.lights.example.org
spec:
  group: lights.example.org
  scope: Cluster
  names: {kind: SunsetTimer, plural: sunsettimers}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A SunsetTimer switches lamps at dusk.
          type: object
          properties:
            spec:
              type: object
              properties:
                offset: {type: integer, description: Minutes after sunset.}
