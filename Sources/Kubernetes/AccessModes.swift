/// The access modes of volumes and claims (`supportedAccessModes` in `pkg/apis/core/validation`).
public let knownAccessModes = [
  "ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany", "ReadWriteOncePod",
]
