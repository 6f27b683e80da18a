# Warnings about built-in translations that are false alarms: language -> reason -> digest of the English and check.
uk:
  The English runs sentences together without full stops, and the translation separates them.:
  - aa929b8697abb6e3 sentence-added  # v1 QuobyteVolumeSource.user
  - ccf02e376e6a3a17 sentence-added  # authorization/v1 ResourceAttributes.namespace
  - c8c3d7cecc1d63b5 sentence-added  # v1 PersistentVolumeStatus.phase
  - 8fb1d088b7a793df sentence-added  # v1 PersistentVolumeStatus.phase
  A descending path is explained as one that must not leave the directory.:
  - a8e701fc8359a0e8 negation-added  # v1 SeccompProfile.localhostProfile
  The English repeats its first sentence by mistake, and the translation says it once.:
  - a03e39297f1d900d sentence-missing  # v1 Taint.key
  - 1f7b6eb6242063d2 sentence-missing  # v1 TopologySelectorTerm.matchLabelExpressions
  - 9873c868cb01020d sentence-missing  # v1 NodeSelector.nodeSelectorTerms
  - 15db87abdab119e6 sentence-missing  # v1 DownwardAPIVolumeSource.defaultMode
  - c752749ef16bf10e sentence-missing  # v1 DownwardAPIVolumeSource.defaultMode
  The translation has the negation, but the check does not recognise its wording.:
  - a409b9c9aa7a55ac negation-missing  # resource/v1alpha3 ResourcePoolStatusRequestStatus.conditions
  - 7a32008d50888700 negation-missing  # resource/v1 DeviceCounterConsumption.compatibilityGroups
ko:
  The English repeats its first sentence by mistake, and the translation says it once.:
  - a03e39297f1d900d sentence-missing  # v1 Taint.key
  - 1f7b6eb6242063d2 sentence-missing  # v1 TopologySelectorTerm.matchLabelExpressions
  - 9873c868cb01020d sentence-missing  # v1 NodeSelector.nodeSelectorTerms
  The English runs sentences together without full stops, and the translation separates them.:
  - ccf02e376e6a3a17 sentence-added  # authorization/v1 ResourceAttributes.namespace
  The opening repeats the value, which the page shows beside the text.:
  - 9d6ae0f318a769ab value-different  # admissionregistration/v1 Mutation.patchType
  - 3b2422f8971a4be7 value-different  # admissionregistration/v1 Mutation.patchType
  PodGroup is translated where it names the kind and kept where it is a value.:
  - a2bd91a55c29e55a value-different  # scheduling/v1alpha2 PodGroupSpec.disruptionMode
  - 83c8b0828110ec30 value-different  # scheduling/v1alpha2 PodGroupSpec.disruptionMode
  - 7b9811ce6faef37e value-different  # scheduling/v1alpha2 PodGroupSpec.disruptionMode
  - db9f47b198d0ef50 value-different  # scheduling/v1alpha2 PodGroupTemplate.disruptionMode
