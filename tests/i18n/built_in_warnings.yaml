# Warnings about built-in translations that are false alarms: language -> reason -> digest of the English and check.
uk:
  The English runs several sentences together without a full stop.:
  - 33ddd256debaf146 sentence-added  # authorization/v1 ResourceAttributes.namespace
  - 29a116a69a1cf45a sentence-added  # authorization/v1 ResourceAttributes.namespace
  - 07d4671a5a22eb5c sentence-added  # query parameter ports
  The negation became «неповним» or «інакше».:
  - 70abd956f19599ae negation-missing  # query parameter limitBytes
  - d396833f630cecd9 negation-missing  # storage/v1 CSINodeDriver.nodeID
ko:
  Korean needs a negation for "fine".:
  - c2b5f199ee989c92 negation-added  # resource/v1 ResourcePool.generation
  The English example after "e.g." is a sentence of its own in Korean.:
  - 815dd40cde875f01 sentence-added  # events/v1 Event.regarding
  Korean has one word for "greater than or equal to".:
  - d7fe970fbc60a2e8 length-unusual  # resource/v1 CapacityRequestPolicyRange.min
