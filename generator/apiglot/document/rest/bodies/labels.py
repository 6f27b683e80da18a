"""Tell readers how far they can trust a sample."""

from apiglot.document import phrases
from apiglot.document.nodes import Phrase
from apiglot.document.rest.bodies.choices import BodySample
from apiglot.document.rest.bodies.xml_text import UNNAMED_ROOT
from apiglot.schema.verdicts import Violation


def list_labels(sample: BodySample) -> tuple[Phrase, ...]:
    """Return the notes that must be shown with a sample. A valid example of the author has none."""
    labels = []
    if sample.violation:
        labels.append(label_wrong_example(sample.violation))
    if sample.origin == "skeleton":
        labels.append(phrases.SKELETON_SAMPLE)
    if sample.origin == "generated":
        labels.append(_label_generated(sample))
    if sample.is_unchecked:
        labels.append(phrases.UNCHECKED_SAMPLE)
    if sample.is_shortened:
        labels.append(phrases.SHORTENED_SAMPLE)
    if sample.is_abridged:
        labels.append(phrases.ABRIDGED_SAMPLE)
    if sample.has_exclusive_fields:
        labels.append(phrases.EXCLUSIVE_FIELDS)
    if sample.has_unnamed_root:
        labels.append(phrases.UNNAMED_ROOT.filled(name=UNNAMED_ROOT))
    if sample.removed_fields:
        labels.append(phrases.WITHOUT_READ_ONLY if sample.removed_fields == "read-only" else phrases.WITHOUT_WRITE_ONLY)
    return tuple(labels)


def _label_generated(sample: BodySample) -> Phrase:
    if sample.overwrites:
        return phrases.OVERWRITING_SAMPLE
    return phrases.INVENTED_SAMPLE if sample.has_placeholders else phrases.GENERATED_SAMPLE


def label_wrong_example(violation: Violation) -> Phrase:
    """Return the note that says why an example is wrong."""
    if violation.innermost.path:
        return phrases.WRONG_EXAMPLE_AT.filled(path=violation.location, rule=violation.rule)
    return phrases.WRONG_EXAMPLE.filled(rule=violation.rule)
