"""What `apiglot explain` answers to what people type."""

from functools import cache

import pytest
from apiglot.bundled import bundled_path
from apiglot.changes.reports.text import strip_styles
from apiglot.document.briefs import build_briefs
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import localize
from apiglot.document.nodes import Outline
from apiglot.document.query import Reference, build_reference, list_fields, resolve_query
from apiglot.document.structure.outline import build_outline
from apiglot.errors import QueryError
from apiglot.i18n.translations import Translations
from apiglot.model.api import Api
from apiglot.sources import import_documents
from apiglot.workspace.state import ProjectState
from apiglot.writers.terminal.explain import flatten_fields, format_json, format_markdown
from apiglot.writers.terminal.styling import format_answer

from tests.document.builders import api, definition, field, resource
from tests.sources.real import document
from tests.support.golden_files import Golden

BUNDLED = """
    storageclass sc.reclaimPolicy sc.allowedTopologies.matchLabelExpressions csidriver.spec
    csidriver.spec.fsGroupPolicy csinodes.storage.k8s.io.spec.drivers.allocatable
    prioritylevelconfiguration.spec.limited.limitResponse flowschema.spec.rules.subjects
    volumeattachment.status.attachError ObjectMeta.ownerReferences
"""
REAL = """
    po pod pods Pod v1/pod pods.v1 PODS.spec pod.spec.containers.resources.limits pod.spec.containers[].image
    Pod.spec.containers[*].image .pod.spec.containers[0].ports pod.metadata.labels pod.status.phase
    pod.spec.securityContext.seccompProfile.type pod.spec.volumes.configMap.items.mode deploy.spec.replicas
    deployment.spec.strategy deployment.spec.strategy.rollingUpdate.maxSurge deployments.apps
    apps/v1/deployment.spec.selector deployments.v1.apps.spec.template.spec.nodeSelector
    sts.spec.volumeClaimTemplates cronjob.spec.jobTemplate.spec.backoffLimit cj.spec.schedule svc.spec.type
    svc.spec.ports.targetPort ing.spec.rules.http.paths ingresses.networking.k8s.io
    ingresses.v1.networking.k8s.io.spec.tls netpol.spec.egress.to.ipBlock hpa.spec.metrics hpa.v1.spec
    pvc.spec.accessModes pv.spec.csi.driver sa.secrets cm.data secret.stringData ns.status
    crd.spec.versions.schema.openAPIV3Schema.properties
    crd.spec.versions.schema.openAPIV3Schema.properties.items.properties certificate.spec.issuerRef
    cert.spec.privateKey.algorithm issuers.cert-manager.io.spec.acme.solvers.dns01 PodSpec.tolerations
    io.k8s.api.core.v1.PodSpec.hostAliases objectmeta.managedfields event ev.reason v1/ev.reason
    events.events.k8s.io.regarding events.v1.involvedObject deploymnt pod.spec.container
    pod.spec.containers.img pod.metadata.labels.app pod.spec.replicas.x nonsense . pod/spec/nodeName
"""


@cache
def bundled(locale: str) -> Reference:
    project = ProjectState(bundled_path())
    return reference_of(project.api, project.outline, project.languages.translations(locale))


@cache
def kubernetes(locale: str) -> Reference:
    """Kubernetes 1.36 with cert-manager, whose texts are not translated here; the words around them are."""
    names = (
        "openapi/kubernetes-1.36-swagger.json",
        "crds/cert-manager_certificates.yaml",
        "crds/cert-manager_issuers.yaml",
    )
    of = import_documents([document(name) for name in names]).api
    return reference_of(of, build_outline(of), ProjectState(bundled_path()).languages.translations(locale))


def reference_of(of: Api, laid_out: Outline, translations: Translations) -> Reference:
    return build_reference(
        of, build_briefs(localize(laid_out, LocaleTranslations(translations, translations.locale))), translations
    )


def in_short(reference: Reference, query: str) -> str:
    """An answer without the texts of its document."""
    try:
        found = resolve_query(reference, query)
    except QueryError as error:
        return f"! {error}"
    head = [strip_styles(line) for line in format_answer(reference, found)][:1]
    fields = ", ".join(each.name for each in found.type.fields) if found.type else "-"
    return "\n".join((*head, f"  {found.kind.api_version if found.kind else '-'} {found.brief.address}", f"  {fields}"))


@pytest.mark.parametrize("locale", ["en", "uk", "ko"])
def test_an_answer_says_what_the_site_says(golden: Golden, locale: str):
    answers = (
        "\n".join(map(strip_styles, format_answer(bundled(locale), resolve_query(bundled(locale), query))))
        for query in BUNDLED.split()
    )

    golden(f"explain/{locale}.txt", "\n\n\n".join(answers) + "\n")


def test_each_form_says_the_same(golden: Golden):
    reference = bundled("uk")
    found = resolve_query(reference, "csidriver.spec")

    golden(
        "explain/recursive.txt", "\n".join(map(strip_styles, format_answer(reference, found, recursive=True))) + "\n"
    )
    golden("explain/recursive.json", format_json(reference, found, recursive=True) + "\n")
    golden("explain/markdown.txt", format_markdown(reference, found) + "\n")


@pytest.mark.parametrize("locale", ["en", "uk", "ko"])
@pytest.mark.ci_cases(locale=["uk"])
def test_what_people_type_finds_its_place(golden: Golden, data: object, locale: str):  # noqa: ARG001 - marks it
    answers = (f"> {query}\n{in_short(kubernetes(locale), query)}\n" for query in REAL.split())

    golden(f"explain/kubernetes-{locale}.txt", "\n".join(answers))


@pytest.mark.parametrize(
    "query",
    [
        "csidriver.spec.tokenRequests.audience",
        "storage.k8s.io/v1 CSIDriver.spec.tokenRequests[0].audience",
        "csidrivers spec tokenrequests audience",
        "csidriver/spec/tokenRequests/0/audience",
        "$.CSIDriver.spec.tokenRequests.*.audience:",
        'csidrivers.v1.storage.k8s.io.spec.tokenRequests[?(@.audience=="x.y")].audience',
    ],
)
def test_a_path_may_be_written_in_many_ways(query: str):
    found = resolve_query(bundled("en"), query)

    assert ("CSIDriver", "spec", "tokenRequests", "audience") == (found.start, *found.path)


def test_a_field_that_stands_deeper_is_found():
    with pytest.raises(
        QueryError, match=r"CSIDriver: Unknown field 'audience'\. Did you mean 'spec\.tokenRequests\.audience'\?"
    ):
        resolve_query(bundled("en"), "csidriver.audience")


def test_all_fields_below_end_where_a_type_leads_to_itself():
    given = api(resource("Thing", definition("g.v1.Thing", field("inner", "[]g.v1.Thing"), field("size", "integer"))))
    reference = reference_of(given, build_outline(given), Translations("en"))
    lines = [strip_styles(line) for line in format_answer(reference, resolve_query(reference, "thing"), recursive=True)]

    assert ["  inner  Thing array", "    inner  Thing array", "    size  integer", "  size  integer"] == lines[6:10]


def list_recursively(given: Api) -> list[tuple[int, str]]:
    reference = reference_of(given, build_outline(given), Translations("en"))
    fields = list_fields(reference, resolve_query(reference, "thing"), recursive=True)
    return [(depth, brief.name) for depth, brief in flatten_fields(fields)]


def test_a_short_listing_repeats_a_type_at_each_use():
    thing = definition("g.v1.Thing", field("left", "g.v1.Part"), field("right", "g.v1.Part"))
    given = api(resource("Thing", thing, definition("g.v1.Part", field("size", "integer"))))

    assert [(0, "left"), (1, "size"), (0, "right"), (1, "size")] == list_recursively(given)


def test_types_that_all_link_to_each_other_are_expanded_once():
    names = ["Thing", *(f"Item{number}" for number in range(1, 12))]
    links = [field(f"to{name}", f"g.v1.{name}") for name in names]
    given = api(resource("Thing", *(definition(f"g.v1.{name}", *links) for name in names)))

    depths = [depth for depth, _ in list_recursively(given)]

    assert (12, 11 * 12, 12 * 12) == (depths.count(0), depths.count(1), len(depths))


def wrap_description(description: str, width: int) -> list[str]:
    """Return the lines in which the terminal shows the description of a field."""
    of = api(resource("Thing", definition("g.v1.Thing", field("size", description=description))))
    reference = reference_of(of, build_outline(of), ProjectState(bundled_path()).languages.translations("en"))
    lines = format_answer(reference, resolve_query(reference, "thing.size"), width=width)
    return "\n".join(map(strip_styles, lines)).split("\n\n")[1].splitlines()


@pytest.mark.parametrize("width", range(16, 24))
@pytest.mark.parametrize(
    "text",
    [
        "サーバーは`maxSize`（上限）を超えたチャンクを「破棄」し、Kubernetesに通知します。",
        "服务器会丢弃超过`maxSize`（上限）的数据块，并通知Kubernetes。其余的数据块会保留。",
    ],
)
def test_chinese_and_japanese_wrap_without_spaces(text: str, width: int):
    lines = wrap_description(text, width)

    assert "".join(lines) == "".join(wrap_description(text, 200))
    assert max(len(line.encode("gbk")) for line in lines) <= width
    assert not [line for line in lines if line.startswith(tuple("。、，）」ーャ")) or line.endswith(tuple("（「"))]
    assert all(any(name in line for line in lines) for name in ("maxSize", "Kubernetes"))


def test_no_break_space_keeps_a_french_colon_with_its_word():
    assert wrap_description("Deux valeurs\u00a0: A et B.", 12) == ["Deux", "valeurs\u00a0: A", "et B."]


@pytest.mark.parametrize("width", [40, 80, 120])
@pytest.mark.parametrize("locale", ["uk", "ko"])
def test_no_line_of_prose_is_wider_than_the_terminal(locale: str, width: int):
    lines = [
        strip_styles(line)
        for line in format_answer(
            bundled(locale), resolve_query(bundled(locale), "csidriver.spec.podInfoOnMount"), width=width
        )
    ]

    prose = [line for line in lines if " " in line.strip() and not line.startswith("CSIDriver")]
    assert prose
    # In this encoding a Korean letter has two bytes, as it has two columns.
    assert all((len(line.encode("euc-kr")) if locale == "ko" else len(line)) <= width for line in prose)
