# The built-in model as a project, for `apiglot explain` and for the types that other models borrow.
title: Kubernetes API reference
locales: [en, uk, ko]
# It has no translations of its own: like any project, it inherits the built-in ones in locales/.
paths: {locales: own-locales}
