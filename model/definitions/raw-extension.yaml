# yaml-language-server: $schema=../.schema/definition.json
definitions:
- name: io.k8s.apimachinery.pkg.runtime.RawExtension
  description: |-
    RawExtension holds extensions in external versions.

    To use RawExtension, declare a field of the type RawExtension in the external, versioned struct, and a field of the type Object in the internal struct. The types that the field can hold must also be registered.

    Internal package:

    ```
    type Pipeline struct {
        runtime.TypeMeta `json:",inline"`
        Step runtime.Object `json:"step"`
    }

    type CopyStep struct {
        Target string `json:"target"`
    }
    ```

    External package:

    ```
    type Pipeline struct {
        runtime.TypeMeta `json:",inline"`
        Step runtime.RawExtension `json:"step"`
    }

    type CopyStep struct {
        Target string `json:"target"`
    }
    ```

    The JSON that is transmitted looks like this:

    ```
    {
        "kind": "Pipeline",
        "apiVersion": "v1",
        "step": {
            "kind": "CopyStep",
            "target": "archive"
        }
    }
    ```

    When an object is decoded, the serialized data is first unmarshaled from JSON or YAML into the external struct. This stores the raw JSON without unpacking it. Next, the external struct is copied into the internal struct with `pkg/conversion`. Conversion functions that are installed in `DefaultScheme` of the runtime package unpack the JSON from the RawExtension, turn it into the correct object type, and store it in the Object.

    If the type of the object is unknown, a `runtime.Unknown` object is created and stored.
