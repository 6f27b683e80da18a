"""A resource in the short form, and the CRD that is equivalent to one."""

PAGE = "light/lamp-v1.yaml"
LAMP = """\
group: light.example.com
version: v1
kind: Lamp
plural: lamps
scope: Namespaced
operations: standard
definitions:
- name: Lamp
  description: A lamp lights a room.
  fields:
  - {name: spec, type: LampSpec, required: true, description: The desired state of the lamp.}
- name: LampSpec
  fields:
  - {name: watts, type: integer, default: 40, description: The power of the bulb.}
  - {name: colors, type: '[]string', description: The colors to cycle through.}
"""


def build_crd(resource: dict) -> dict:
    """Return a CRD with the names, scope and subresources in the data of a model file."""
    subresources = {"status": {}} if resource.get("status_subresource") else {}
    if scale := resource.get("scale_subresource"):
        subresources["scale"] = {
            "specReplicasPath": scale["spec_replicas_path"],
            "statusReplicasPath": scale["status_replicas_path"],
        }
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    version = {"name": resource["version"], "served": True, "storage": True}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{resource['plural']}.{resource['group']}"},
        "spec": {
            "group": resource["group"],
            "scope": resource["scope"],
            "names": {"kind": resource["kind"], "plural": resource["plural"]},
            "versions": [version | {"schema": schema, "subresources": subresources}],
        },
    }
