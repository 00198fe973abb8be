/// Keeps a value on the heap and copies it on write. A struct that holds a large value this way is copied
/// with less code.
@propertyWrapper public struct Boxed<Value: Sendable>: Sendable {
  @usableFromInline var box: Box<Value>

  @inlinable public init(wrappedValue: Value) { box = Box(wrappedValue) }

  @inlinable public var wrappedValue: Value {
    _read { yield box.value }
    _modify {
      if !isKnownUniquelyReferenced(&box) { box = Box(box.value) }
      yield &box.value
    }
  }
}

/// A value on the heap. It is changed only while there is one reference to it.
@usableFromInline final class Box<Value: Sendable>: @unchecked Sendable {
  @usableFromInline var value: Value

  @inlinable init(_ value: Value) { self.value = value }
}
