"""Functions from a model to the model that pages show. They run after overlays, and their results are never stored.

    hiding.py        the `hide` and `operations` settings
    withholding.py   parts that are marked `x-internal`; hidden_values.py removes them from examples too
    pruning.py       the types, tags, servers and security schemes that only withheld parts used
    patched_parts.py the parts that go with a patch; removed_values.py finds the defaults and examples among them
    restoring.py     the types that published parts need from the file of a withheld type
    narrowing.py     the subtypes that withhold a field of their parent; nested_objects.py finds refined objects
    unserved.py      the operations of a set that a kind of Kubernetes lacks
    handwritten.py   what an import would have filled in, such as the inherited fields of a subtype
    object_rules.py  the rules on a whole object that a subtype inherits
    servers.py       the `servers` setting, and the choice between HTTP and HTTPS
    repeats.py       shapes that a kind repeats
    idioms.py        the idioms of REST schemas; named_values.py inlines named scalars
    dotted_names.py  the REST types whose names have a dot, but no package
    boilerplate.py   text that readers do not need
    corrections.py   a false statement that earlier releases copied into projects
    syntax.py        marks the descriptions that are CommonMark
    retargeting.py   points fields at other types, for the modules above

"Not shown" is not "not in the API". Pages and messages use `project.visible`; validation, examples and schemas use
`project.whole`. Only `project.api` and the diff have the parts that are marked `x-internal`.
"""
