// The table of fields is read once, into flat arrays:
//
//     types    core.v1.Container ──▶ fields 1204..<1230
//     fields   name  code  since, until
//     slots    hash of type and name ──▶ field
//
// so that a walk looks a key up by its bytes where they stand in the file.

/// One field of a type.
struct Field: Sendable {
  let name: Range<Int>
  let type: Int
  /// The number of its `FieldCode`.
  let code: Int
  let isNeeded: Bool
  /// The number of the `ValueLimit` for its value, or for its items.
  let limit: Int?
  let minors: ClosedRange<Int>
}

/// The fields of many kinds, in all minors of the table.
struct FieldTable: Sendable {
  struct TypeRow: Sendable {
    let name: Range<Int>
    var fields: Range<Int>
    var needed = 0
  }

  struct Kind: Sendable {
    let type: Int
    let minors: ClosedRange<Int>
  }

  /// The minors whose fields are known; older ones had most of those of the first.
  let known: ClosedRange<Int>
  let bytes: [UInt8]
  private(set) var types: [TypeRow] = []
  private(set) var fields: [Field] = []
  private(set) var limits: [ValueLimit] = []
  /// By `apps/v1 Deployment`.
  private(set) var kinds: [String: Kind] = [:]
  private var slots = [UInt16](repeating: .max, count: slotCount)

  /// Every kind that the API server serves.
  static let objects = FieldTable(fieldsTable.withUTF8Buffer(Array.init), known: 30...38)
  /// The configuration files of components.
  static let configurations = FieldTable(
    configurationsTable.withUTF8Buffer(Array.init), known: 24...38)
  /// The kinds of widespread add-ons, in one recent release of each.
  static let addOns = FieldTable(addOnsTable.withUTF8Buffer(Array.init), known: 0...0)
  /// The configurations of Talos, kops, k3s and RKE2, with the field names of all their releases.
  static let installers = FieldTable(installersTable.withUTF8Buffer(Array.init), known: 0...0)

  init(_ bytes: [UInt8], known: ClosedRange<Int>) {
    self.bytes = bytes
    self.known = known
    kinds.reserveCapacity(400)
    fields.reserveCapacity(Self.slotCount / 4)
    bytes.withUnsafeBufferPointer { text in
      var reader = FieldTableReader(text: text, known: known)
      while let first = reader.first {
        switch first {
        case UInt8(ascii: "="):
          let (name, type, minors) = reader.kind()
          kinds[String(decoding: text[name], as: UTF8.self)] = Kind(type: type, minors: minors)
        case UInt8(ascii: ":"):
          types.append(TypeRow(name: reader.rest(), fields: fields.count..<fields.count))
        case UInt8(ascii: "!"):
          limits.append(ValueLimit(line: String(decoding: text[reader.rest()], as: UTF8.self)))
        default: add(reader.field(of: types.count - 1), text)
        }
      }
    }
  }

  private mutating func add(_ field: Field, _ text: UnsafeBufferPointer<UInt8>) {
    guard types.indices.contains(field.type), fields.count < Int(UInt16.max) else { return }
    var slot = Self.slot(field.type, text, field.name)
    while slots[slot] != .max { slot = (slot + 1) & (Self.slotCount - 1) }
    slots[slot] = UInt16(fields.count)
    fields.append(field)
    types[field.type].fields = types[field.type].fields.lowerBound..<fields.count
    if field.isNeeded { types[field.type].needed += 1 }
  }

  /// A power of two, about four times the number of fields.
  private static let slotCount = 1 << 14

  private static func slot(
    _ type: Int, _ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>
  ) -> Int {
    // FNV-1a, begun with the type.
    var hash = (0xCBF2_9CE4_8422_2325 ^ UInt64(truncatingIfNeeded: type)) &* 0x100_0000_01B3
    for index in range { hash = (hash ^ UInt64(bytes[index])) &* 0x100_0000_01B3 }
    return Int(truncatingIfNeeded: hash ^ hash >> 32) & (slotCount - 1)
  }

  /// The number of the field of `type` that is named by the bytes in `range` of `text`.
  func field(_ type: Int, _ text: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Int? {
    var slot = Self.slot(type, text, range)
    while slots[slot] != .max {
      let number = Int(slots[slot])
      let field = fields[number]
      if field.type == type, field.name.count == range.count, isName(field.name, text, range) {
        return number
      }
      slot = (slot + 1) & (Self.slotCount - 1)
    }
    return nil
  }

  private func isName(
    _ name: Range<Int>, _ text: UnsafeBufferPointer<UInt8>, _ range: Range<Int>
  ) -> Bool {
    for offset in 0..<name.count
    where bytes[name.lowerBound + offset] != text[range.lowerBound + offset] {
      return false
    }
    return true
  }

  func field(_ type: Int, named name: String) -> Int? {
    Array(name.utf8).withUnsafeBufferPointer { field(type, $0, 0..<$0.count) }
  }

  func name(_ field: Field) -> String { String(decoding: bytes[field.name], as: UTF8.self) }

  /// The name of a type, `core.v1.Container`.
  func name(ofType type: Int) -> String {
    String(decoding: bytes[types[type].name], as: UTF8.self)
  }
}
