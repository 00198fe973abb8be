public import YAML

extension Node {
  /// `SYS_ADMIN` for `sys_admin` and `CAP_SYS_ADMIN`. containerd changes the name to upper case
  /// (`WithCapabilities`); admission controllers compare it as it is written.
  public var capability: String? {
    guard let name = text?.uppercased() else { return nil }
    return name.hasPrefix("CAP_") ? String(name.dropFirst(4)) : name
  }
}
