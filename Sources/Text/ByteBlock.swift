/// Bytes that the processor compares in one step.
typealias ByteBlock = SIMD16<UInt8>

extension ByteBlock {
  /// The block that begins at a place; the caller makes sure that it ends inside the bytes.
  @inline(__always) init(_ bytes: UnsafeBufferPointer<UInt8>, at start: Int) {
    self = UnsafeRawBufferPointer(bytes).loadUnaligned(fromByteOffset: start, as: Self.self)
  }

  @inline(__always) func matches(_ byte: UInt8) -> SIMDMask<SIMD16<Int8>> {
    self .== Self(repeating: byte)
  }
}

extension SIMDMask<SIMD16<Int8>> {
  /// `any(self)` looks at each lane by itself.
  @inline(__always) var hasAny: Bool {
    let halves = unsafeBitCast(self, to: SIMD2<UInt64>.self)
    return halves.x | halves.y != 0
  }

  /// The lowest bit of each lane that is set, on a little-endian processor.
  @inline(__always) var lanes: UInt128 {
    unsafeBitCast(self, to: UInt128.self) & 0x0101_0101_0101_0101_0101_0101_0101_0101
  }
}
