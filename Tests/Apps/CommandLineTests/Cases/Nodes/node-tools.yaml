- id: wget-keeps-an-earlier-download
  source: GNU Wget 1.21 and BusyBox 1.35
  steps:
  - kubectl run web --image=nginx:alpine --port=80 --expose
  - kubectl exec web -- wget localhost
  - {run: kubectl exec web -- wget localhost, exit: 1, err: "can't open 'index.html': File exists"}
  - kubectl exec web -- wget -O index.html localhost
  - ip=$(kubectl get pod web -o jsonpath='{.status.podIP}')
  - {run: 'ssh node-1 "wget -q $ip; wget -q $ip; wget -q $ip; echo index*"', out: ^index.html index.html.1 index.html.2$}
- id: scp-keeps-the-mode-of-an-existing-file
  source: scp(1), -p
  steps:
  - echo one > a; chmod 600 a; scp a node-1:a; echo two > a; chmod 755 a
  - {run: "scp a node-1:a; ssh node-1 'stat -c %a a; cat a'", out: '^600\ntwo$'}
  - {run: 'scp -p a node-1:a; ssh node-1 stat -c %a a', out: ^755$}
- id: loopback-packets-are-captured-once
  source: libpcap, pcap-linux.c, linux_check_direction
  steps:
  - run: ssh node-1 '(sleep 1; ping -c 1 127.0.0.1 >/dev/null) & timeout 3 tcpdump -n -i lo icmp | grep -c echo'
    out: ^2$
- id: crictl-exec-reports-the-runtime-error
  source: cri-tools, cmd/crictl/exec.go
  world: single
  steps:
  - kubectl run web --image=nginx
  - run: ssh node-1 'crictl exec $(crictl ps -q --name web) absent'
    exit: 1
    err: 'execing command in container: .*"absent": executable file not found in \$PATH'
