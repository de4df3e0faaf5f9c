// Keys, X.509 certificates, and the TLS 1.2 and 1.3 handshakes of simulated clients and servers.
//
// Certificates, certificate requests and RSA signatures have their real encodings. Handshakes have
// realistic records and lengths, but the key exchange and cipher are placeholders, and keys derive
// from seeds. Nothing here is secure.
//
// Start with `Certificate` and `Trust` for verification. A handshake runs `ClientHello`,
// `SecureIdentity.answer` and `ServerFlight`, which leave a `SecureSession` on each side.
//
// swift-crypto cannot derive an RSA key from a seed, which a replay needs.
