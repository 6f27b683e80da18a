"""The page layout of kubernetes.io, which the Hugo export of Kubernetes' own API follows.

Hugo pairs the languages of a page by path, and the site's English pages come from gen-apidocs in
kubernetes-sigs/reference-docs. That generator puts some types on other pages than an import does, so the export has its
own outline. These modules apply the rules of its `--auto-detect --backend hugo-md` mode.
"""
