internal import Glibc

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
