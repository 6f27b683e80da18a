"""The fields that refer to a ConfigMap or a Secret."""

import pytest
from apiglot.document.structure.outline import build_outline
from apiglot.kubernetes.references import core_kind_selected_by

from tests.document.builders import definition, field
from tests.sources.real import imported


@pytest.mark.parametrize(
    ("name", "keys", "kind"),
    [
        ("configMapKeyRef", ("key", "name"), "ConfigMap"),
        ("imagePullSecrets", ("name",), "Secret"),
        ("secret", ("name", "value"), ""),
        ("secretStoreRef", ("name",), ""),
    ],
)
def test_a_reference_needs_both_the_name_and_the_shape(name, keys, kind):
    target = definition("g.v1.Target", *map(field, keys))

    assert kind == core_kind_selected_by(field(name, target.name), {target.name: target})


@pytest.mark.usefixtures("data")
def test_the_everyday_uses_are_listed_before_deprecated_ones():
    pages = build_outline(imported("openapi/kubernetes-1.36-swagger.json").api).pages
    config_map, secret = (
        [link.text for page in pages if page.src_uri.endswith(name) for link in page.sections[0].uses[-1].links]
        for name in ("/config-map-v1.md", "/secret-v1.md")
    )

    assert [
        "Pod spec.volumes[].configMap",
        "Pod spec.containers[].envFrom[].configMapRef",
        "Pod spec.containers[].env[].valueFrom.configMapKeyRef",
    ] == config_map[:3]
    assert {
        "Pod spec.imagePullSecrets",
        "Pod spec.containers[].envFrom[].secretRef",
        "Pod spec.containers[].env[].valueFrom.secretKeyRef",
        "Pod spec.volumes[].secret.secretName",
    } <= set(secret[:6])
    assert "Ingress spec.tls[].secretName" in secret
