"""Every sender reaches a Service by each kind of address, wherever its endpoint runs."""

import itertools
import json

import pytest
from support import repeats, run

WORLDS = repeats("kubeadm", "default", "single", "minikube", "gke", "ha", "cloud", "canal", "exam", "docker")
WORKSTATION = ""


def outputs(world, lines):
    result = run("sandbox", "--world", world, "--json", lines=lines)
    return [json.loads(line)["out"] for line in result.stdout.splitlines()]


def pod(name, node, **spec):
    spec |= {"nodeName": node, "tolerations": [{"operator": "Exists"}]}
    return f"kubectl run {name} --image=nginx --overrides '{json.dumps({'spec': spec})}'"


def field(resource, path):
    return f"$(kubectl get {resource} -o jsonpath={{.{path}}})"


@pytest.mark.slow
@pytest.mark.parametrize("world", WORLDS)
def test_the_matrix(world):
    names = outputs(world, ["kubectl get nodes -o jsonpath={..metadata.name}"])[0].split()
    nodes = sorted({names[0], names[-1]})
    setup = [pod("web", nodes[0]), pod("host", nodes[0], hostNetwork=True)]
    setup += [pod(f"client-{number}", node) for number, node in enumerate(nodes)]
    kind = "LoadBalancer" if world in ["gke", "cloud"] else "NodePort"
    setup += [f"kubectl expose pod {name} --port 80 --type {kind}" for name in ["web", "host"]]
    machines = [f"on node/{node}" for node in nodes]
    senders = [*machines, "kubectl exec web --", *(f"kubectl exec client-{number} --" for number in range(len(nodes)))]
    requests = [(sender, f"https://{field('svc/kubernetes', 'spec.clusterIP')}/version") for sender in senders]
    for name in ["web", "host"]:
        port = field(f"svc/{name}", "spec.ports[0].nodePort")
        targets = [field(f"pod/{name}", "status.podIP"), field(f"svc/{name}", "spec.clusterIP")]
        external = [f"{field(f'node/{node}', 'status.addresses[0].address')}:{port}" for node in nodes]
        if kind == "LoadBalancer":
            external.append(field(f"svc/{name}", "status.loadBalancer.ingress[0].ip"))
        targets += external
        requests += [(WORKSTATION, target) for target in external]
        requests += [(sender, name) for sender in senders if sender not in machines]
        requests += [*itertools.product(senders, targets), *itertools.product(machines, [f"localhost:{port}"])]
    assert_reachable(world, setup, requests)


@pytest.mark.parametrize("world", repeats("netlab-vxlan", "netlab-host-gw", "netlab-udp"))
def test_the_matrix_without_a_cluster(world):
    targets = ["10.244.1.1", "10.244.1.2", "10.244.1.3", "10.244.2.2", "192.168.56.11", "192.168.56.12", "127.0.0.1"]
    senders = ["node1", "node2", "pod1", "pod3"]
    lines = [f"on {sender} ping -c 1 -W 1 {target}" for sender in senders for target in targets]
    assert [line for line, out in zip(lines, outputs(world, lines), strict=True) if " 0% packet loss" not in out] == []


def assert_reachable(world, setup, requests):
    lines = [f"{sender} curl -sk -m 1 -o /dev/null -w '%{{http_code}}' {target}" for sender, target in requests]
    codes = outputs(world, [*setup, "sleep 90", *lines])[len(setup) + 1 :]
    assert [request for request, code in zip(requests, codes, strict=True) if code.strip() != "200"] == []
