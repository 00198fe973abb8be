import Synchronization

/// A value that is computed on first use and then kept. Copies share it.
///
/// The class with the lock is not generic: the runtime would set up a type for each `Value`, also for
/// those that nobody asks for, and look it up whenever an instance is freed.
public struct Once<Value: Sendable>: Sendable {
  private let cell = Cell()

  public init() {}

  /// The kept value. `make` must not ask for it again, and other threads wait until it returns.
  public func value(_ make: () -> Value) -> Value {
    unsafeDowncast(cell.object { Box(make()) }, to: Box<Value>.self).value
  }
}

private final class Cell: Sendable {
  private let kept = Mutex<(any AnyObject & Sendable)?>(nil)

  @inline(never) func object(_ make: () -> any AnyObject & Sendable) -> AnyObject {
    kept.withLock { kept -> any AnyObject & Sendable in
      if let kept { return kept }
      let made = make()
      kept = made
      return made
    }
  }
}

/// A value on the heap. A struct that holds a large value this way is copied with less code.
public final class Box<Value: Sendable>: Sendable {
  public let value: Value

  public init(_ value: Value) { self.value = value }
}
