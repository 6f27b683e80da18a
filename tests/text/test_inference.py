import pytest
from apiglot.text.blocks import Block, Paragraph
from apiglot.text.defaults import find_stated_default
from apiglot.text.description import parse_description
from apiglot.text.inference import Status, infer_status

from tests.kubernetes.badge_builders import infer


def blocks(description: str) -> tuple[Block, ...]:
    return parse_description(description).blocks


def paragraph(text: str) -> Paragraph:
    return Paragraph(text=text)


@pytest.mark.parametrize(
    "description",
    [
        "Deprecated: use B.",
        "DEPRECATED: GitRepo is deprecated.",
        "Deprecated. Not all kubelets will set this field.",
        "Holds a volume. Deprecated: Flocker is deprecated.",
        'Set this to "Proposed" Deprecated: moved to conditions.',
        "watch changes to a Pod. deprecated: use the 'watch' parameter",
        "Old. This field is deprecated in favor of x.",
        "The field is never populated, and now is deprecated.",
        "deprecatedCount is the deprecated field assuring compatibility.",
        "Old.\n\nDeprecated: This API is deprecated in v1.33+.",
        "Deprecated in favor of other.",
        "The quota in bytes\nDeprecated in favour of maxSize",
        "Disables it.\n\nDeprecated use the policy attribute with value `Skip` instead.",
        "DEPRECATED Kubernetes will stop propagating this field in 1.20.",
        "Deprecated for removal in v2, please use other.",
        "Where it is stored.\nThis setting is deprecated, as it is set internally.",
        "A mode.\nNote: that this field is deprecated. Use other.",
        "A hook. Deprecated in v1.16, planned for removal in v1.19. Use other.",
        "Deprecated since 0.40, and ignored.",
        "The interval. Deprecated as of 2.1.",
        "[Deprecated] Use other.",
        "(DEPRECATED) Use other.",
        "**Deprecated**: use other.",
        "DEPRECATED - use other",
        "Lamp gives light. Lamp is deprecated; use Bulb.",
        "deprecated",
        "The `interval` property has been deprecated, and should now be configured in `timing`.",
        "This flag is deprecated and has no effect.",
        "The version field is deprecated as of 4.1.",
        "gitRepo is deprecated. Use other.",
        "This has been deprecated; use other.",
        "Old one. @deprecated use other",
        "NOTE: This option is now deprecated.",
        "Deprecated (use `other`).",
        "*Deprecated: use `other` instead.*",
        "_Note that this field is deprecated._",
        "Deprecated, please refer to the guide.",
        "The old way.\nDeprecated; see other.",
    ],
)
def test_prose_that_deprecates_the_field_marks_it(description: str):
    assert Status(deprecated=True) == infer_status(description)


@pytest.mark.parametrize(
    "description",
    [
        "Retain, Delete, and Recycle (deprecated). Recycle must be supported.",
        "deprecated indicates this version of the custom resource API is deprecated.",
        "May only be set when `deprecated` is true.",
        "Deprecated versions are listed last.",
        "Deprecated fields are kept. DEPRECATED means that it goes.",
        "The phase, which may be Deprecated in the end.",
        "Whether deprecated APIs are served.",
        "Set if the status is Deprecated. The deprecated name takes precedence.",
        "What to do with it. Recycle is deprecated.",
        'The "x/y" annotation is deprecated since v1.32.',
        "Takes precedence over Regex (deprecated) if non-empty.",
        "Values:\n- `Borrow` (deprecated): old name.\n- `C`: Deprecated: no.",
        'Phase.\n\nPossible enum values:\n - `"A"` Deprecated: It is not set.',
    ],
)
def test_a_mention_of_something_deprecated_marks_nothing(description: str):
    assert Status() == infer_status(description)


@pytest.mark.parametrize(
    ("description", "stage", "gate"),
    [
        ("(Alpha) needs the Foo feature gate", "alpha", "Foo"),
        ("Is set. (Alpha) Using this field requires the Foo feature gate to be enabled.", "alpha", "Foo"),
        ("This is an alpha field and requires enabling the Foo feature gate.", "alpha", "Foo"),
        ("This is a beta field and requires enabling the Foo and Bar feature gates.", "beta", "Foo, Bar"),
        ("This is an optional, beta field that requires the Foo feature gate being enabled.", "beta", "Foo"),
        ("This is an alpha-level field and requires that the Foo feature gate is enabled.", "alpha", "Foo"),
        ("This field is beta-level and is only honored by servers that enabled the Foo feature.", "beta", "Foo"),
        ("Requires the `Foo` feature gate (alpha).", "alpha", "Foo"),
        ("Requires the beta Foo feature gate.", "beta", "Foo"),
        ("A lamp. Note: This API is currently in alpha.", "alpha", ""),
        ("[Alpha] A lamp.", "alpha", ""),
        ("Alpha, gated by the Foo feature gate.", "alpha", "Foo"),
        ("This field is in beta stage and is enabled by default.", "beta", ""),
        ("This field is available only when the Foo feature gate is enabled.", "", "Foo"),
        ("Short. Requires the Foo feature gate to be enabled.", "", "Foo"),
        ("The Foo feature gate must be enabled to use this field.", "", "Foo"),
        ("(Beta) This field requires the Foo feature gate. (Alpha) Using x requires the Bar gate.", "beta", "Foo"),
    ],
)
def test_prose_that_stages_the_field_marks_it(description: str, stage: str, gate: str):
    marks = infer_status(description)

    assert (stage, gate) == (marks.stage, marks.feature_gate)


@pytest.mark.parametrize(
    "description",
    [
        "minReplicas may be 0 if the alpha feature gate HPAScaleToZero is enabled.",
        "When the Foo feature gate is enabled, comparison uses sets.",
        'Sorted by "alpha" or "beta" and a number.',
        "This field is beta-level in 1.8",
        "Defaulting is a beta feature under the Foo feature gate.",
        "(Note that setting a tolerance requires the beta Foo feature gate.)",
    ],
)
def test_a_mention_of_a_stage_marks_nothing(description: str):
    assert Status() == infer_status(description)


@pytest.mark.parametrize(
    "description",
    [
        "This field is immutable.",
        "Name of the CSI driver This field is immutable.",
        "This field is immutable, but another object may be created.",
        "Populated on creation and immutable.",
        "The resource. Immutable.",
        "The name. Cannot be updated. More info: https://example.org",
        "The class. It cannot be changed once set.",
        "The class. Once set, it can not be changed.",
        "This value may not be modified after creation.",
        "Immutable. The name of the zone.",
        "The class. Immutable after creation.",
        "This field is required and cannot be updated after the cluster is created.",
    ],
)
def test_prose_that_says_immutable_marks_the_field(description: str):
    assert Status(immutable=True) == infer_status(description)


@pytest.mark.parametrize(
    "description",
    [
        "This field was immutable in Kubernetes < 1.29 and now is mutable.",
        "Immutable, if set to true, ensures that data cannot be updated.",
        "Once populated, this field is immutable.",
        "This field is immutable, except for its size.",
        "An immutable snapshot of state data.",
        "This field may not be changed unless the type is changed, too.",
        "The field cannot be modified while the job runs.",
        "A pod has a problem, so that hostIP will not be updated.",
        "The name of a Secret. Its data cannot be updated.",
    ],
)
def test_a_mention_of_immutable_marks_nothing(description: str):
    assert Status() == infer_status(description)


@pytest.mark.parametrize(
    ("description", "default"),
    [
        ("Defaults to false.", "false"),
        ("The count. Defaults to 25%.", "25%"),
        ('Default is "xfs"', "xfs"),
        ("The default value is `Always`.", "Always"),
        ("If unset, this field defaults to TCP.", "TCP"),
        ("It defaults to 1 if not specified.", "1"),
        ('If unspecified, the default value "/v1/auth/aws" will be used.', "/v1/auth/aws"),
        ("The interval. [Default: 90s]", "90s"),
        ("Optional: Default to True.", "True"),
        ('The medium. Defaults to "" (the node\'s).', ""),
        ("Default to 10 seconds.", "10"),
        ("The prefix. [Default: cali]", "cali"),
        ("The size in GB (Default: 50)", "50"),
        ("The strategy; defaults to `RollingUpdate`.", "RollingUpdate"),
        ("The default value of this field is 5m.", "5m"),
    ],
)
def test_prose_that_states_a_default_gives_it(description: str, default: str):
    assert default == find_stated_default(description).text


@pytest.mark.parametrize(
    "description",
    [
        "Defaults to Always if :latest tag is specified, or IfNotPresent otherwise.",
        "Defaults to 6, unless other is set.",
        "Defaults to everything.",
        "Defaults to the name of the pod.",
        "Default to the empty selector, which matches everything.",
        'Defaults to "" for users. Defaults to "x" for groups.',
        "If `mode` is not set, defaults to 1. If it is, defaults to 2.",
        "The default was changed from `Never` to `Always`.",
        "If other is not specified, the default mode is Exact.",
        "When other is specified, it defaults to 1.",
        "Default specifies how much is used.",
        "If other is set, the port, defaults to 80.",
        "One of `A` (default) or `B`.",
    ],
)
def test_a_default_that_depends_on_something_is_none(description: str):
    assert infer({"type": "string"}, description) is None
    assert infer({"type": "integer"}, description) is None


@pytest.mark.parametrize(
    "text",
    [
        "Deprecated: use B.",
        "This field is immutable, but another object may be created.",
        "It cannot be changed once set.",
        "This field requires the Foo feature gate (enabled by default).",
        "(Beta) Needs the Foo feature gate. (Alpha) Using x requires the Bar feature gate.",
        "Defaults to false (read/write).",
        "Default to 10 seconds.",
        'One of "A", "B" or nothing.\n\nPossible enum values:\n - `"A"`\n - `"B"`',
    ],
)
def test_a_sentence_that_says_more_than_its_mark_stays(text: str):
    assert paragraph(text.partition("\n")[0]) == blocks(text)[0]


@pytest.mark.parametrize("stage", ["an alpha", "a beta", "an alpha-level"])
def test_the_stage_of_one_value_is_not_that_of_its_field(stage: str):
    value = f"OCI - a profile from a registry. This is {stage} value and requires enabling the Profiles feature gate."
    field = "This is a beta field and requires the Lamps feature gate."

    assert infer_status(f"The kind of profile. {value}") == Status()
    assert infer_status(f"{value} {field}") == Status(stage="beta", feature_gate="Lamps")


@pytest.mark.parametrize(
    "other",
    [
        "the `--burner-name` flag (default: `gas`)",
        "--burner-name (default: gas)",
        "the --burner-name controller flag (defaults to gas)",
        "the `--burner-name` flag of the controller [default: gas]",
        "the BURNER_NAME environment variable (default: gas)",
        'the annotation `clay.example.org/burner` (default "gas")',
        "the `burner` field (by default gas)",
        "the operator's flag (default: gas)",
    ],
)
def test_the_default_of_another_setting_is_not_that_of_the_field(other: str):
    assert find_stated_default(f"To pick ours, use the name in {other}.") is None
    assert find_stated_default(f"It overrides {other}. Defaults to `wood`.").text == "wood"


@pytest.mark.parametrize(
    "description",
    [
        "Whether the `--dry` flag is passed to the burner (default: false).",
        "The debug flag (default: false).",
        "The `dry` field (default: false).",
        "Turns on the auto-cooling setting (default: false).",
        "Include the `total` field (default: false).",
        "Whether to add the `clay.example.org/fired` label (default: false).",
        "Value of the `dry` annotation (default: false).",
    ],
)
def test_a_field_keeps_its_own_default_beside_a_flag(description: str):
    assert find_stated_default(description).text == "false"
