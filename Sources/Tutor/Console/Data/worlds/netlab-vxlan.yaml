format: 1
name: netlab-vxlan
network: {laboratory: vxlan}
