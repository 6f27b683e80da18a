"""Read custom resources. crd.py reads a CustomResourceDefinition, and adds the standard set of operations.

xrd.py turns a Crossplane XRD into CRDs first, and olm.py reads the samples of an operator bundle.
"""
