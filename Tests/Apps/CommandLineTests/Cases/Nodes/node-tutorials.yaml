- id: firewall-and-capture-syntax
  source: iptables 1.8.9, run in a network namespace; pcap-filter(7)
  world: netlab-vxlan
  steps:
  - on node1 iptables -tnat -A PREROUTING --proto tcp --dport=81 -j DNAT --to 10.0.0.1:80
  - on node1 iptables -t nat -A PREROUTING -p udp -m multiport --dport 53,54 -j REDIRECT --to-port 5353
  - {run: on node1 iptables -t nat -S, out: ['--dport 81 -j DNAT --to-destination 10.0.0.1:80', '--dports 53,54 -j REDIRECT --to-ports 5353']}
  - {run: on node1 iptables -t nat -L PREROUTING --line-num, out: '2 +REDIRECT +udp +-- +anywhere +anywhere +multiport dports domain,54'}
  - {run: on node1 iptables -A INPUT -p tcp --syn, exit: 2, notes: --syn}
  - {run: on node1 iptables -A INPUT -p tcp --sin, exit: 2, err: unknown option}
  - {run: 'on node1 iptables -A INPUT -s 10.0.0.1,10.0.0.2', exit: 2, notes: one rule for each}
  - {run: on node1 iptables -A INPUT -p sctp -j MASQUERADE, notes: rejects this rule}
  - {run: on node1 iptables -A INPUT -j LOG, notes: kernel log}
  - {run: on node1 tcpdump -i eth0 port 80 or 443, exit: 1, notes: port 80 or 443}
  - run: on node1 sh -c 'timeout 3 tcpdump -ni eth0 icmp or udp and dst 192.168.56.1 & sleep 1; ping -qc1 192.168.56.1; wait'
    out: echo request
    lacks: echo reply

- id: node-administration-says-what-is-missing
  source: systemctl(1), journalctl(1) and https://kubernetes.io/docs/reference/networking/ports-and-protocols/
  world: single
  steps:
  - {run: on node-1 iptables -A OUTPUT -p tcp --dport 6443 -j DROP, notes: packets of kubelet.*unplug HOST}
  - {run: on node-1 systemctl stop firewalld, exit: 5, notes: skip this step}
  - {run: on node-1 sh -c 'touch /etc/systemd/system/mine.service; systemctl start mine', exit: 5, notes: unit mine}
  - {run: on node-1 systemctl is-active sshd, out: ^active}
  - {run: on node-1 systemctl show kubelet -p ExecStart, notes: ExecStart}
  - {run: on node-1 sh -c 'systemctl disable cron; systemctl list-unit-files --state=disabled', out: cron.service +disabled, lacks: kubelet}
  - {run: on node-1 journalctl -b -1, exit: 1, notes: one boot}
  - {run: on node-1 iptables-legacy -L, exit: 127, notes: iptables-legacy}
  - {run: 'on node-1 curl telnet://localhost:22', exit: 1, notes: nc -zv}
  - {run: on node-1 dig AAAA google.com, notes: only an A record}
  - {run: on node-1 dig google.com example.com, notes: only the last name}
  - {run: on node-1 nc -z 8.8.8.8 53, exit: 1, notes: only UDP}
  - {run: kubectl get --raw /api/v1/nodes/node-1/proxy/configz, notes: a few defaults}

- id: a-downed-uplink-gets-a-note
  source: https://kubernetes.io/docs/concepts/architecture/nodes/#node-heartbeats
  world: single
  full: true
  steps:
  - {run: on node-1 ip link set eth0 down, notes: unplug HOST}

- id: test-images
  source: test/images/agnhost in kubernetes/kubernetes; traefik/whoami
  world: docker
  steps:
  - {run: 'docker run -d --name ag -p 81:8080 registry.k8s.io/e2e-test-images/agnhost:2.39 netexec --udp-port=90', notes: only HTTP}
  - {run: "docker exec ag bash -c 'curl -s localhost:8080/anything'", out: NOW}
  - {run: docker exec ag nc -zv 127.0.0.1 8080, err: succeeded}
  - {run: 'curl -s localhost:81/shell', notes: agnhost /shell}
  - docker run -d -p 82:80 traefik/whoami
  - {run: 'curl -s localhost:82/api', notes: JSON}
