# The CRD in the manual's pictures of badges and of a labelled field.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: lamps.light.example.org
spec:
  group: light.example.org
  scope: Namespaced
  names: {kind: Lamp, plural: lamps, singular: lamp}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A Lamp lights one room.
          type: object
          properties:
            spec:
              description: The desired state of the lamp.
              type: object
              required: [location]
              properties:
                bulbs:
                  description: The number of bulbs. Defaults to 3.
                  type: integer
                colour:
                  description: The colour of the light. This is an alpha field.
                  type: string
                location:
                  description: The lamp's room. This field is immutable.
                  type: string
                  maxLength: 63
                  x-kubernetes-validations:
                    - rule: self != 'attic'
                      message: the attic has no power
                pauseSeconds:
                  description: The delay before it turns off. Defaults to 5 minutes.
                  type: integer
                socket:
                  description: The type of the socket. Defaults to "E27".
                  type: string
                watts:
                  description: "Deprecated: use `lumens`."
                  type: integer
