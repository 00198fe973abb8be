import Synchronization

#if canImport(Glibc)
  import Glibc
#else
  import Dispatch
#endif

/// The values of `body` for `0..<count` in that order, made by as many threads as there are
/// processors.
public func concurrently<Value: Sendable>(
  _ count: Int, _ body: @Sendable (Int) -> Value
) -> [Value] {
  if count < 2 { return (0..<count).map(body) }
  let results = Mutex<[Int: Value]>([:])
  perform(count) { index in
    let value = body(index)
    results.withLock { $0[index] = value }
  }
  let found = results.withLock { $0 }
  return (0..<count).compactMap { found[$0] }
}

#if canImport(Glibc)
  /// The processors that no call has a thread on, so that calls within calls start no more threads.
  private let idle = Atomic<Int>(min(sysconf(Int32(_SC_NPROCESSORS_ONLN)), 32) - 1)

  /// Dispatch would do the same, but adds 2 % to the static executable.
  private func perform(_ count: Int, _ body: @Sendable (Int) -> Void) {
    let next = Atomic<Int>(0)
    func drain() {
      while case let index = next.add(1, ordering: .relaxed).oldValue, index < count { body(index) }
    }
    withoutActuallyEscaping(drain) { drain in
      var work = drain
      withUnsafeMutablePointer(to: &work) { work in
        var threads: [pthread_t] = []
        while threads.count < count - 1, let thread = start(work) { threads.append(thread) }
        drain()
        for thread in threads { pthread_join(thread, nil) }
      }
    }
  }

  /// nil if no processor is idle, or the system allows no further thread.
  private func start(_ work: UnsafeMutablePointer<() -> Void>) -> pthread_t? {
    var thread = pthread_t()
    let run: @convention(c) (UnsafeMutableRawPointer?) -> UnsafeMutableRawPointer? = { work in
      work?.assumingMemoryBound(to: (() -> Void).self).pointee()
      idle.add(1, ordering: .relaxed)
      return nil
    }
    if idle.subtract(1, ordering: .relaxed).oldValue > 0,
      pthread_create(&thread, nil, run, work) == 0
    {
      return thread
    }
    idle.add(1, ordering: .relaxed)
    return nil
  }
#else
  private func perform(_ count: Int, _ body: @Sendable (Int) -> Void) {
    DispatchQueue.concurrentPerform(iterations: count, execute: body)
  }
#endif
