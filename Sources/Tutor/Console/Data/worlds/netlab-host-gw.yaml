format: 1
name: netlab-host-gw
network: {laboratory: host-gw}
