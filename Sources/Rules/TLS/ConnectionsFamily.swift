public import Inventory

extension Connection: Subject {
  public var hostName: String? { host }
}
