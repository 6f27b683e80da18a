# Warnings about built-in translations that are false alarms: language -> reason -> digest of the English and check.
uk:
  The text is the name of a reason, which stays in English.:
  - 331551b0de4157c9 english-left  # v1 ModifyVolumeStatus.status
  - 32946010c816004d english-left  # v1 ModifyVolumeStatus.status
  The English runs several sentences together without a full stop.:
  - c8ee1b83e4290cf9 sentence-added  # v1 QuobyteVolumeSource.user
  - 33ddd256debaf146 sentence-added  # authorization/v1 ResourceAttributes.namespace
  - 29a116a69a1cf45a sentence-added  # authorization/v1 ResourceAttributes.namespace
  - 07d4671a5a22eb5c sentence-added  # query parameter ports
  The negation is there, inside emphasis or as a prefix.:
  - 4749e06f9f0e7468 negation-missing  # flowcontrol/v1 ResourcePolicyRule.namespaces
  - df9119bb1fe08136 negation-missing  # resource/v1alpha3 PoolStatus.unavailableDevices
  «Жодного» is the negation.:
  - 8c8be009a69cc7f8 negation-missing  # authorization/v1 ResourceAttributes.subresource
  - 42a23542b3d56a8f negation-missing  # authorization/v1 ResourceAttributes.subresource
  Default is the name of a field here.:
  - 1c9668db2aa2c393 default-missing  # resource/v1 CapacityRequestPolicy.validRange
ko:
  The text is the name of a reason, which stays in English.:
  - 331551b0de4157c9 english-left  # v1 ModifyVolumeStatus.status
  - 32946010c816004d english-left  # v1 ModifyVolumeStatus.status
  Korean needs a negation for "un-prefixed" and for "fine".:
  - 6d3f20d9f0ae9fc2 negation-added  # v1 PersistentVolumeClaimStatus.allocatedResourceStatuses
  - c2b5f199ee989c92 negation-added  # resource/v1 ResourcePool.generation
  빨라도 means "no sooner than".:
  - bcfd82a99ecfe2e5 negation-missing  # discovery/v1 Endpoint.deprecatedTopology
  The English example after "e.g." is a sentence of its own in Korean.:
  - 815dd40cde875f01 sentence-added  # events/v1 Event.regarding
  Default is the name of a field here.:
  - 1c9668db2aa2c393 default-missing  # resource/v1 CapacityRequestPolicy.validRange
  Korean has one word for "greater than or equal to".:
  - d7fe970fbc60a2e8 length-unusual  # resource/v1 CapacityRequestPolicyRange.min
