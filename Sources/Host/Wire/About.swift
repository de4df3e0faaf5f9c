// Wire formats: addresses, Ethernet, ARP, IPv4, ICMP, UDP, TCP, VXLAN, DNS and HTTP/1. This target
// only encodes, parses and prints bytes. The network stack that uses it is in `Machines`.
//
// A packet format typically has a `View`, which checks lengths once and then reads fields in place,
// and a value type that encodes a new packet. Parsers throw `Malformed` for bad input. `Tcpdump`
// and `Dissection` describe frames to the learner. Start with `IPv4`.
