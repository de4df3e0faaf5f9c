// Hashing implements MD5, SHA-1, SHA-224 and SHA-256 in plain Swift, so that the pure core can
// compute digests without a system library. Each function hashes a whole message at once. The
// single-letter working variables have the names that the standards use.
