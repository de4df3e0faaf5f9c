- id: a-network-card-has-no-peer
  source: iproute2, lib/utils.c (print_name_and_link)
  world: kubeadm
  steps:
  - {run: on node-1 ip link show eth0, out: '^2: eth0: <', lacks: '@'}
  - {run: on node-1 ip -br addr, out: ['^eth0 +UP', '^veth\w+@if2']}

- id: a-pod-loses-its-carrier
  source: Linux, drivers/net/veth.c (veth_close)
  world: kubeadm
  steps:
  - >-
    kubectl run look --image=nicolaka/netshoot --overrides='{"spec":{"nodeName":"node-1"}}' -- sleep 9999
  - ssh node-1 'for v in $(ls /sys/class/net | grep veth); do ip link set $v down; done'
  - {run: kubectl exec look -- ip link show eth0, out: NO-CARRIER, lacks: LOWER_UP}
  - ssh node-1 'for v in $(ls /sys/class/net | grep veth); do ip link set $v up; done'
  - {run: kubectl exec look -- ip link show eth0, out: LOWER_UP, lacks: NO-CARRIER}

- id: one-address-with-two-prefixes
  source: Linux, net/ipv4/devinet.c (find_matching_ifa)
  world: netlab-bare
  steps:
  - ssh node1
  - ip link add d0 type dummy && ip link set d0 up
  - ip addr add 10.9.0.1 dev d0
  - ip addr add 10.9.0.1/24 dev d0
  - {run: ip addr add 10.9.0.1/24 dev d0, exit: 2, err: 'already assigned|File exists'}
  - {run: ip addr show d0, out: [10.9.0.1/32, 10.9.0.1/24]}
  - ip addr del 10.9.0.1/32 dev d0
  - {run: ip route, out: '^10.9.0.0/24 dev d0 .*src 10.9.0.1'}
  - ip addr del 10.9.0.1/24 dev d0
  - {run: ip route, lacks: d0}

- id: a-tunnel-has-a-socket-and-a-changeable-remote
  source: Linux, drivers/net/vxlan/vxlan_core.c (vxlan_open, vxlan_changelink)
  world: netlab-bare
  steps:
  - on node1 ip link add vx type vxlan id 5 remote 192.168.56.99 dstport 4789 dev eth0
  - on node2 ip link add vx type vxlan id 5 remote 192.168.56.11 dstport 4789 dev eth0
  - {run: on node1 ss -lun, lacks: '4789'}
  - on node1 'ip addr add 10.5.0.1/24 dev vx; ip link set vx up'
  - on node2 'ip addr add 10.5.0.2/24 dev vx; ip link set vx up'
  - {run: on node1 ss -lunp, out: 'UNCONN .*0.0.0.0:4789', lacks: users}
  - {run: on node1 netstat -lnup, out: '^udp .*0.0.0.0:4789 .* - *$'}
  - {run: on node1 ping -c1 10.5.0.2, exit: 1}
  - on node1 ip link set vx type vxlan remote 192.168.56.12
  - {run: on node1 ip -d link show vx, out: remote 192.168.56.12, lacks: '56.99'}
  - {run: on node1 ping -c1 10.5.0.2, out: 1 received}
  - {run: on node1 ip link set vx type vxlan id 6, exit: 2, err: Cannot change VNI}
  - {run: on node1 ip link set vx type vxlan ttl 5, exit: 1, notes: vxlan ttl}
  - {run: on node1 ip link set eth0 type vxlan remote 192.168.56.12, exit: 2, err: not supported}

- id: flannel-listens-on-its-port
  source: https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md
  world: kubeadm
  steps:
  - {run: on node-1 netstat -lnup, out: '0.0.0.0:8472'}

- id: a-bridge-lists-its-addresses
  source: bridge-utils, brctl/brctl_cmd.c (br_cmd_showmacs)
  world: netlab-bare
  steps:
  - ssh node1
  - brctl addbr sw && ip addr add 10.6.0.1/24 dev sw && ip link set sw up && ip netns add box
  - ip link add out address 02:00:00:00:00:0b type veth peer name in address 02:00:00:00:00:0a netns box
  - brctl addif sw out && ip link set out up
  - ip -n box addr add 10.6.0.2/24 dev in && ip -n box link set in up && sleep 2
  - ping -c1 10.6.0.2 && sleep 3
  - run: brctl showmacs sw
    out: '\Aport no.*\n  1\t02:00:00:00:00:0a\tno\t\t   [34]\.\d\d\n  1\t02:00:00:00:00:0b\tyes\t\t   0\.00\n'
  - {run: brctl showmacs absent, exit: 1, err: No such device}
  - {run: ip netns help, exit: 255, err: '\AUsage:\tip netns list\n\tip netns add NAME\n'}

- id: ssh-needs-a-cable
  source: ssh(1), Exit Status
  world: kubeadm
  steps:
  - unplug node-2
  - {run: ssh node-2 hostname, exit: 255, err: No route to host}
  - {run: ssh node-2, exit: 255, err: No route to host}
  - {run: 'scp node-2:/etc/hostname .', exit: 255, err: No route to host}
  - {run: on node-2 ssh node-1 hostname, exit: 255, err: No route to host}
  - {run: on node-2 hostname, out: ^node-2$}
  - {run: ssh node-1 hostname, out: ^node-1$}
  - plug node-2
  - {run: ssh node-2 hostname, out: ^node-2$}
