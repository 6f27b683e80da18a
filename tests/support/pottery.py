"""Small CRDs of a pottery, and the pages that crdoc and genref would write for one of them."""

import json

GROUP = "pottery.example.org"
KILN = f"{GROUP}/v1/Kiln"


def describe_object(required=(), **fields):
    return {"type": "object", "properties": fields} | ({"required": list(required)} if required else {})


def describe_text(description="A setting."):
    return {"type": "string", "description": description}


def write_crd(kind, spec, group=GROUP, version="v1"):
    plural = f"{kind.lower()}s"
    schema = {"openAPIV3Schema": describe_object(["spec"], spec=spec)}
    versions = [{"name": version, "served": True, "storage": True, "schema": schema}]
    crd = {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": versions}
    header = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
    return json.dumps(header | {"metadata": {"name": f"{plural}.{group}"}, "spec": crd})


def write_large_crd(kind, *, branches, description):
    """Return a CRD with 300 fields below each of the branches."""
    step = describe_object(**{f"setting{number}": describe_text(description) for number in range(30)})
    branch = describe_object(**{f"step{number}": step for number in range(10)})
    return write_crd(kind, describe_object(**dict.fromkeys(branches, branch)))


KILN_CRD = write_crd(
    "Kiln",
    describe_object(
        door=describe_object(hinge=describe_text()),
        shelves={"type": "array", "items": describe_object(height=describe_text())},
        **{"example.org/vent": describe_object(size=describe_text())},
    ),
)
CRDOC = f"""# API Reference

# {GROUP}/v1

## Kiln

<table><tbody>
<tr><td><b>apiVersion</b></td><td>string</td><td>{GROUP}/v1</td><td>true</td></tr>
<tr><td><b><a href="#kilnspec">spec</a></b></td><td>object</td><td>Text.<br/></td><td>false</td></tr>
</tbody></table>

### Kiln.spec

### Kiln.spec.door

### Kiln.spec.shelves[index]

### Kiln.spec.example.org/vent
"""
_TYPE = """## `{0}`     {{#pottery-example-org-v1-{0}}}

<table class="table"><tbody>
<tr><td><code>{1}</code> <B>[Required]</B><br/>
<a href="#pottery-example-org-v1-{2}"><code>{2}</code></a>
</td><td><p>Text.</p></td></tr>
</tbody></table>

"""
GENREF = (
    f"---\ntitle: Kilns\npackage: {GROUP}/v1\n---\n\n## Resource Types\n\n"
    + _TYPE.format("Kiln", "spec", "KilnSpec")
    + _TYPE.format("KilnSpec", "shelves", "Shelves")
    + "## `Shelves`     {#pottery-example-org-v1-Shelves}\n\n(Alias of `[]example.org/api/v1.Shelf`)\n\n"
    + _TYPE.format("Shelf", "height", "Height")
)
