// BigNumbers provides arbitrary-precision unsigned integers (`Natural`) and modular exponentiation
// (`Modulus`), for resource quantities and for the keys of simulated TLS. The operations do not run
// in constant time, so they must not protect real secrets.
//
// The BigInt package imports Foundation, which the core does not use.
