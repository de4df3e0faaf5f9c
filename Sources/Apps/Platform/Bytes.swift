internal import Glibc

/// Wrappers for C library functions on byte buffers.
package enum Bytes {
  /// Converts text between encodings with iconv. Returns nil if an encoding is unknown, the input
  /// is invalid, or the target encoding lacks a character.
  package static func convert(_ bytes: [UInt8], from encoding: String, to target: String)
    -> [UInt8]?
  {
    guard let converter = iconv_open(target, encoding), Int(bitPattern: converter) != -1 else {
      return nil
    }
    defer { iconv_close(converter) }
    var input = bytes
    var output = [UInt8](repeating: 0, count: bytes.count * 4)
    var inputLeft = input.count
    var outputLeft = output.count
    let status = input.withUnsafeMutableBytes { input in
      output.withUnsafeMutableBytes { output in
        var source = input.baseAddress?.assumingMemoryBound(to: CChar.self)
        var destination = output.baseAddress?.assumingMemoryBound(to: CChar.self)
        return iconv(converter, &source, &inputLeft, &destination, &outputLeft)
      }
    }
    return status == -1 ? nil : output.dropLast(outputLeft)
  }
}

extension String {
  /// A substring search by bytes, which is fast enough for whole files.
  package func hasBytes(_ needle: String) -> Bool {
    var haystack: String = self
    var needle: String = needle
    return haystack.withUTF8 { buffer in
      needle.withUTF8 { part in
        guard let base = buffer.baseAddress, let pattern = part.baseAddress else { return false }
        var offset: Int = 0
        while offset + part.count <= buffer.count,
          let found = memchr(
            base + offset, Int32(pattern[0]), buffer.count - part.count - offset + 1)
        {
          if memcmp(found, pattern, part.count) == 0 { return true }
          offset = UnsafeRawPointer(found) - UnsafeRawPointer(base) + 1
        }
        return false
      }
    }
  }
}
