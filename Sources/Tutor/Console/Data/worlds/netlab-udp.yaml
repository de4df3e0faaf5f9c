format: 1
name: netlab-udp
network: {laboratory: udp}
