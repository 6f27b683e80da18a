"""Samples of the request and response bodies of REST operations. `samples.BodySamples` is the entry point.

values.py composes valid requests, with the optional fields from suggestions.py, and abridging.py composes responses.
Both return the record in composed.py, whose value serializer.py writes.

Of the generated samples, only those that a reader sends are valid: cutting a response until it validates would drop
its largest field, which is usually the payload.
"""
