apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: greenhouses.garden.example.org
spec:
  group: garden.example.org
  scope: Namespaced
  names:
    kind: Greenhouse
    listKind: GreenhouseList
    plural: greenhouses
    singular: greenhouse
    shortNames: [gh]
    categories: [all, garden]
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns:
        - {name: Climate, type: string, jsonPath: .spec.climate.profile}
        - {name: Robots, type: integer, jsonPath: .status.robots, description: How many robots are at work.}
        - {name: Notes, type: string, jsonPath: .spec.notes, priority: 1}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      selectableFields:
        - jsonPath: .spec.climate.profile
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.robots
          statusReplicasPath: .status.robots
          labelSelectorPath: .status.selector
      schema:
        openAPIV3Schema:
          description: |-
            A Greenhouse keeps plants at the climate they need. A controller reads the sensors, moves
            the windows and sends robots to water the beds.
          type: object
          required: [spec]
          x-kubernetes-validations:
            - rule: "self.metadata.name.size() <= 40"
              message: the name must fit on a label of 40 characters
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              description: What the greenhouse should be like.
              type: object
              required: [beds, climate, site]
              x-kubernetes-validations:
                - rule: "!has(self.robots) || self.robots <= self.beds.size()"
                  messageExpression: "'at most %d robots find a bed to water'.format([self.beds.size()])"
                  reason: FieldValueInvalid
                  fieldPath: .robots
              oneOf:
                - required: [owner]
                - required: [ownerRef]
              not:
                required: [notes, notesRef]
              properties:
                beds:
                  description: |-
                    The beds, from the door to the back wall.

                    A bed that is taken off the list is left dry; its plants are not moved.
                  type: array
                  minItems: 1
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    description: One bed with one kind of plant.
                    type: object
                    required: [name, plant]
                    properties:
                      depth:
                        description: |-
                          How deep the soil is, as a number of centimetres or with a unit: `30`, `300mm`.
                        x-kubernetes-int-or-string: true
                        anyOf:
                          - type: integer
                          - type: string
                        pattern: ^([1-9][0-9]*|[0-9]+(\.[0-9]+)?(mm|cm|m))$
                        example: 300mm
                      name:
                        description: The name on the sign of the bed.
                        type: string
                        minLength: 1
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      plant:
                        description: What grows in the bed.
                        type: string
                        example: Solanum lycopersicum
                      spacing:
                        description: Centimetres between two plants.
                        type: number
                        format: double
                        minimum: 0
                        exclusiveMinimum: true
                        multipleOf: 0.5
                climate:
                  description: The climate under the glass.
                  type: object
                  x-kubernetes-map-type: atomic
                  required: [profile]
                  anyOf:
                    - required: [heating]
                    - required: [windows]
                  properties:
                    heating:
                      description: How the house is kept warm. Without it, the sun alone does the work.
                      type: object
                      x-kubernetes-validations:
                        - rule: self.fuel != 'None' || !has(self.schedule)
                      properties:
                        fuel:
                          description: |-
                            What the boiler burns.

                            Valid values are:
                            - Gas: natural gas from the mains
                            - Pellets: wood pellets; the silo is filled by hand
                            - None: nothing, the boiler rests
                          type: string
                          allOf:
                            - enum: [Gas, Pellets, None]
                          default: None
                        schedule:
                          description: |-
                            When to heat, and how much. Outside these hours the house may cool down
                            to the minimum of its profile:

                            ```text
                            06:00        09:00                18:00        22:00
                              |-- 21 °C --|                     |-- 19 °C --|
                            ```

                            See [the manual](https://garden.example.org/manual/heating) for the sensors.
                          type: array
                          x-kubernetes-list-type: atomic
                          items:
                            type: object
                            required: [from, target]
                            properties:
                              days:
                                description: The days of the week; all of them when empty.
                                type: array
                                default: []
                                maxItems: 7
                                x-kubernetes-list-type: set
                                items:
                                  type: string
                                  enum: [Mon, Tue, Wed, Thu, Fri, Sat, Sun]
                              from:
                                description: The time of day, in the time zone of the greenhouse.
                                type: string
                                pattern: ^([01][0-9]|2[0-3]):[0-5][0-9]$
                                example: "06:00"
                              target:
                                description: Degrees Celsius, or the name of a preset.
                                x-kubernetes-int-or-string: true
                    humidity:
                      description: Relative humidity in percent. `0` leaves it to chance.
                      type: integer
                      format: int32
                      minimum: 0
                      maximum: 100
                      default: 0
                    profile:
                      description: |-
                        The climate to start from. A profile gives the bounds that no schedule can cross.
                      type: string
                      enum: [Arid, Temperate, Tropical]
                      default: Temperate
                    windows:
                      description: The windows in the roof.
                      type: object
                      properties:
                        gap:
                          description: How far a window opens, in centimetres or in percent.
                          x-kubernetes-int-or-string: true
                          allOf:
                            - anyOf:
                                - type: integer
                                - type: string
                            - pattern: ^[0-9]+%?$
                          default: 50%
                        open:
                          description: Whether they may open at all.
                          type: boolean
                          default: false
                labels:
                  description: Words to put on the sign at the door.
                  type: object
                  default: {}
                  maxProperties: 10
                  additionalProperties:
                    type: string
                    maxLength: 40
                notes:
                  description: |-
                    Whatever the next shift should know.
                    +kubebuilder:validation:Optional
                    TODO: show the notes on the screen at the door
                    ---
                    Kept as text, because the shift wants to write lists. Markdown is checked by the
                    controller, never here.
                  type: string
                  default: ""
                notesRef:
                  description: The ConfigMap that holds the notes.
                  type: string
                owner:
                  description: Who answers for the greenhouse, by e-mail.
                  type: string
                  format: email
                ownerRef:
                  description: |-
                    Another object that answers for the greenhouse. It is chosen in this order:

                    1. an object with the label `garden.example.org/owner`
                    2. the namespace
                       - its annotation, where it has one
                       - else its first administrator
                  type: object
                  nullable: true
                  x-kubernetes-embedded-resource: true
                  x-kubernetes-preserve-unknown-fields: true
                robots:
                  description: How many robots water the beds.
                  type: integer
                  format: int32
                  minimum: 0
                  maximum: 64
                  default: 1
                settings:
                  description: What the controller of the make understands; nothing here is checked.
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                site:
                  description: |-
                    Where the greenhouse stands: *plot*/*row*. A greenhouse can't be moved.
                  type: string
                  pattern: ^[a-z]+/(north|south)$
                  x-kubernetes-validations:
                    - rule: self == oldSelf
                surplus:
                  description: |-
                    Where the harvest goes that nobody asked for, by plant. The keys are names of plants.
                  type: object
                  additionalProperties:
                    type: object
                    required: [to]
                    properties:
                      share:
                        description: The share of the harvest, as a number or as a percentage.
                        format: int-or-string
                        x-kubernetes-int-or-string: true
                      to:
                        description: The name of the kitchen, market or compost.
                        type: string
            status:
              description: What the sensors say.
              type: object
              properties:
                conditions:
                  description: The state of the greenhouse in the form that other tools can read.
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [status, type]
                    properties:
                      message:
                        description: One sentence for a person.
                        type: string
                        maxLength: 1024
                      status:
                        description: Whether the condition holds.
                        type: string
                        enum: ["True", "False", Unknown]
                      type:
                        description: The name of the condition.
                        type: string
                robots:
                  description: How many robots are at work.
                  type: integer
                  format: int32
                selector:
                  description: The labels of the robots, as text, for the scale subresource.
                  type: string
    - name: v1beta1
      served: true
      storage: false
      deprecated: true
      deprecationWarning: garden.example.org/v1beta1 Greenhouse is deprecated; use garden.example.org/v1
      subresources:
        status: {}
      schema:
        openAPIV3Schema:
          description: |-
            A Greenhouse keeps plants at the climate they need. A controller reads the sensors, moves
            the windows and sends robots to water the beds.
          type: object
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              description: What the greenhouse should be like.
              type: object
              properties:
                profile:
                  description: |-
                    The climate to start from. A profile gives the bounds that no schedule can cross.
                  type: string
                  enum: [Arid, Temperate, Tropical]
                  default: Temperate
                robots:
                  description: How many robots water the beds.
                  type: integer
                  format: int32
                  minimum: 0
                  default: 1
    - name: v1alpha1
      served: false
      storage: false
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: plants.garden.example.org
spec:
  group: garden.example.org
  scope: Cluster
  names: {kind: Plant, listKind: PlantList, plural: plants, singular: plant, categories: [garden]}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A Plant says what one kind of plant needs. Every namespace can grow it.
          type: object
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              description: What the plant needs.
              type: object
              required: [profile]
              properties:
                profile:
                  description: |-
                    The climate to start from. A profile gives the bounds that no schedule can cross.
                  type: string
                  enum: [Arid, Temperate, Tropical]
                water:
                  description: Litres a day for one plant.
                  type: number
                  minimum: 0
                  default: 0.5
