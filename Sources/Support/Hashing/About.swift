// Hashing computes digests with libmd, and the FNV hash. Each function hashes a whole message.
