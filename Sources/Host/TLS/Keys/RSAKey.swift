import BigNumbers
import Hashing
import Synchronization
import Tree

/// An RSA private key (RFC 8017).
package struct RSAKey: Hashable, Sendable {
  let modulus: Natural
  let exponent: Natural
  private let privateExponent: Natural
  private let primes: (Natural, Natural)
  private let exponents: (Natural, Natural)
  private let coefficient: Natural

  package static func == (left: RSAKey, right: RSAKey) -> Bool { left.modulus == right.modulus }
  package func hash(into hasher: inout Hasher) { hasher.combine(modulus) }

  /// The supported key sizes, in bits.
  package static let lengths = LargePrimes.lengths

  /// Generates a key deterministically from a seed.
  ///
  /// One prime has only 64 bits, and the other is shared by all keys of a size. Generation is
  /// therefore fast and the key is insecure, but it is otherwise a valid RSA key.
  package init?(bits: Int, seed: [UInt8]) {
    guard let large = LargePrimes.prime(forKeysOf: bits) else { return nil }
    var candidate = SHA256.bytes(of: seed).prefix(8).reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    // Both primes have their top two bits set, so that the modulus has the full bit length.
    candidate |= 0xC000_0000_0000_0001
    while !SmallPrime.isPrime(candidate) || (candidate - 1) % Self.usualExponent == 0 {
      candidate = candidate &+ 2 | 0xC000_0000_0000_0000
    }
    let small = Natural(candidate)
    let one = Natural(1)
    func privateExponent(_ order: Natural) -> Natural { Self.inverse(ofUsualExponentBy: order) }
    modulus = large * small
    exponent = Natural(Self.usualExponent)
    primes = (small, large)
    self.privateExponent = privateExponent((large - one) * (small - one))
    exponents = (privateExponent(small - one), privateExponent(large - one))
    // The inverse of the large prime modulo the small one, by Fermat's little theorem.
    coefficient = Modulus(small)?.power(large, small - Natural(2)) ?? one
  }

  private static let usualExponent: UInt64 = 65_537
  private static let maximumBits = 8_192

  /// The inverse of the exponent modulo `order`, which must be coprime to it.
  private static func inverse(ofUsualExponentBy order: Natural) -> Natural {
    let rest = order.divided(by: usualExponent).1
    // 65537 is prime, so the inverse of `rest` modulo 65537 is `rest` to the power 65535.
    var inverse = UInt64(1)
    var power = rest
    var left = usualExponent - 2
    while left > 0 {
      if left & 1 == 1 { inverse = inverse * power % usualExponent }
      power = power * power % usualExponent
      left >>= 1
    }
    let multiple = (usualExponent - inverse) % usualExponent
    return (order * Natural(multiple) + Natural(1)).divided(by: usualExponent).0
  }

  // MARK: Files

  /// Parses the content of an `RSA PRIVATE KEY` block (PKCS #1). Its integers are the version, n,
  /// e, d, p, q, d mod (p-1), d mod (q-1) and the CRT coefficient.
  init?(_ value: DERValue) {
    let numbers = value.parts.filter { $0.tag == DER.integer }.map { Natural($0.content) }
    // Reject larger keys, because computing with them would be too slow.
    guard value.tag == DER.sequence, numbers.count >= 9, numbers[1].bitCount <= Self.maximumBits,
      numbers.allSatisfy({ $0.bitCount <= numbers[1].bitCount }), numbers[1].isOdd,
      numbers[4].isOdd,
      numbers[5].isOdd, numbers[4] * numbers[5] == numbers[1]
    else { return nil }
    modulus = numbers[1]
    exponent = numbers[2]
    privateExponent = numbers[3]
    primes = (numbers[4], numbers[5])
    exponents = (numbers[6], numbers[7])
    coefficient = numbers[8]
  }

  var encoded: [UInt8] {
    let numbers = [
      Natural(0), modulus, exponent, privateExponent, primes.0, primes.1, exponents.0, exponents.1,
      coefficient,
    ]
    return DER.value(DER.sequence, numbers.flatMap { DER.integer($0.bytes) })
  }

  // MARK: Signatures

  /// Signs the SHA-256 hash of `text` (RSASSA-PKCS1-v1_5).
  package func signature(of text: [UInt8]) -> [UInt8] {
    let length = (modulus.bitCount + 7) / 8
    let message = Natural(Self.padded(text, length))
    let inputs: [Natural] = [message, primes.0, primes.1, exponents.0, exponents.1, coefficient]
    if let known = Self.signatures.withLock({ $0[inputs] }) { return known }
    let signature: [UInt8] = signed(message)?.bytes(length) ?? []
    Self.signatures.withLock {
      if $0.count >= 256 { $0.removeAll() }
      $0[inputs] = signature
    }
    return signature
  }

  /// Recent signatures, by everything that they depend on. Certificate files are generated on each
  /// lookup, and a signature takes milliseconds.
  private static let signatures = Mutex<[[Natural]: [UInt8]]>([:])

  private func signed(_ message: Natural) -> Natural? {
    guard let first = Modulus(primes.0), let second = Modulus(primes.1) else { return nil }
    // Exponentiate modulo each prime, and combine the results with Garner's formula.
    let residueP = first.power(message, exponents.0)
    let residueQ = second.power(message, exponents.1)
    let lifted = residueP + primes.0
    let difference = (lifted - residueQ % primes.0) % primes.0
    return residueQ + primes.1 * (difference * coefficient % primes.0)
  }

  /// The SHA-256 `DigestInfo` of `text`, padded to `length` bytes (EMSA-PKCS1-v1_5).
  static func padded(_ text: [UInt8], _ length: Int) -> [UInt8] {
    let digestInfoPrefix: [UInt8] = [
      0x30, 0x31, 0x30, 0x0d, 0x06, 0x09, 0x60, 0x86, 0x48, 0x01, 0x65, 0x03, 0x04, 0x02, 0x01,
      0x05, 0x00, 0x04, 0x20,
    ]
    let digestInfo = digestInfoPrefix + SHA256.bytes(of: text)
    return [0, 1] + Array(repeating: 0xFF, count: max(8, length - 3 - digestInfo.count)) + [0]
      + digestInfo
  }
}

/// Primality testing for 64-bit integers.
enum SmallPrime {
  /// The Miller-Rabin test, with bases that make it exact for all 64-bit integers.
  static func isPrime(_ number: UInt64) -> Bool {
    let bases: [UInt64] = [2, 3, 5, 7, 11, 13, 17, 19, 23, 29, 31, 37]
    if number < 2 { return false }
    for base in bases where number % base == 0 { return number == base }
    let zeros = (number - 1).trailingZeroBitCount
    let odd = (number - 1) >> UInt64(zeros)
    func product(_ left: UInt64, _ right: UInt64) -> UInt64 {
      number.dividingFullWidth(left.multipliedFullWidth(by: right)).remainder
    }
    return bases.allSatisfy { base in
      var value = UInt64(1)
      var power = base
      var left = odd
      while left > 0 {
        if left & 1 == 1 { value = product(value, power) }
        power = product(power, power)
        left >>= 1
      }
      if value == 1 || value == number - 1 { return true }
      for _ in 1..<max(1, zeros) {
        value = product(value, value)
        if value == number - 1 { return true }
      }
      return false
    }
  }
}
