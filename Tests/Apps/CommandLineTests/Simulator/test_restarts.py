"""Every node component ensures its own state: remove what it creates, restart it, and compare."""

import json
from typing import NamedTuple

import pytest
from support import repeats, run


class Repair(NamedTuple):
    show: str
    remove: str
    restart: str


def on(host, show, remove, restart):
    return Repair(f"on {host} sh -c '{show}'", f"on {host} sh -c '{remove}'", restart)


def unit(host, name):
    return f"on {host} systemctl restart {name}; sleep 3"


def pod(label):
    return f"kubectl delete pod -A -l {label} --field-selector spec.nodeName=node-1; sleep 10"


def static_pod(name):
    path = f"/etc/kubernetes/manifests/{name}.yaml"
    return f"ssh control-plane 'mv {path} /tmp; sleep 5; mv /tmp/{name}.yaml {path}; sleep 30'"


def rules(word):
    return f"(iptables -S; iptables -t nat -S) | grep {word} | sort"


def device(name):
    return f"ip route | grep {name}; ip addr show {name} | grep inet"


FLUSH = "iptables -F; iptables -X; iptables -t nat -F; iptables -t nat -X"
VXLAN = device("flannel.1") + "; ip neigh show dev flannel.1; bridge fdb show dev flannel.1"
ENTRIES = "ip route del 10.244.{0}.0/24; ip neigh del 10.244.{0}.0 dev flannel.1; bridge fdb del {1} dev flannel.1"
FLANNEL_FILES = "cat /run/flannel/subnet.env /etc/cni/net.d/*; ls /opt/cni/bin"
KUBELET_FILES = "/var/lib/kubelet/pki/kubelet.key /var/lib/kubelet/pods /var/log/pods /var/log/containers"
LOCALNET = "net.ipv4.conf.all.route_localnet"
NEW_POD = """kubectl run web --image=nginx --overrides '{"spec":{"nodeName":"node-1"}}'"""
DEFAULTS = "clusterrole/system:basic-user clusterrolebinding/system:discovery"
KUBELET = unit("node-1", "kubelet")
FLANNELD = unit("node1", "flanneld")
DOCKERD = unit("server-1", "docker")

SETUP = {
    "canal": [NEW_POD],
    "docker": ["on server-1 docker network create back", "on server-1 docker run -dp 80:80 --restart=always nginx"],
}
REPAIRS = {
    "kubeadm": [
        on("node-1", VXLAN, ENTRIES.format(2, "0e:f1:a0:00:00:03"), pod("app=flannel")),
        on("node-1", FLANNEL_FILES, "rm -r /run/flannel /etc/cni /opt/cni/bin/flannel", pod("app=flannel")),
        on("node-1", rules("FLANNEL"), FLUSH, "sleep 6"),
        on("node-2", rules("KUBE-FIREWALL"), FLUSH, unit("node-2", "kubelet")),
        on("node-1", f"sysctl {LOCALNET}", f"sysctl -w {LOCALNET}=0", pod("k8s-app=kube-proxy")),
        on("node-1", rules("KUBE"), FLUSH, pod("k8s-app=kube-proxy")),
        on("node-1", device("cni0"), "ip link del cni0", NEW_POD),
        on("node-1", f"ls -d {KUBELET_FILES}", f"rm -rf {KUBELET_FILES}", KUBELET),
        on("node-1", "sysctl vm.overcommit_memory", "sysctl -w vm.overcommit_memory=0", KUBELET),
        on("node-1", "ls /run/containerd", "rm -rf /run/containerd", unit("node-1", "containerd")),
        Repair("kubectl get node node-1 -o name", "kubectl delete node node-1", KUBELET),
        Repair(
            "kubectl get pod -A -l component=etcd -o name",
            "on control-plane systemctl stop kubelet; kubectl delete pod -A -l component=etcd --force",
            unit("control-plane", "kubelet") + "; sleep 10",
        ),
        Repair(
            f"kubectl get {DEFAULTS} svc/kubernetes ns/kube-public -o name",
            f"kubectl delete {DEFAULTS}; etcdctl del /registry/namespaces/kube-public;"
            " etcdctl del /registry/services/specs/default/kubernetes",
            static_pod("kube-apiserver"),
        ),
        on("control-plane", "find /var/lib/etcd", "rm -r /var/lib/etcd", static_pod("etcd")),
    ],
    "docker": [
        on("server-1", device("docker0") + "; curl -sm 1 172.17.0.2", "ip link del docker0", DOCKERD),
        on("server-1", "ip route", "ip link set docker0 down; ip addr flush dev docker0", DOCKERD),
        on("server-2", rules("-i docker"), FLUSH, unit("server-2", "docker")),
        on("server-1", "sysctl net.ipv4.ip_forward", "sysctl -w net.ipv4.ip_forward=0", DOCKERD),
    ],
    "default": [
        on("node-1", VXLAN, "ip link del flannel.1", unit("node-1", "flanneld")),
        on("node-1", rules("KUBE"), FLUSH, unit("node-1", "kube-proxy")),
        on("node-1", rules("FLANNEL"), f"systemctl stop flanneld; {FLUSH}; sleep 9", unit("node-1", "flanneld")),
        Repair(
            "kubectl get clusterrole system:basic-user -o jsonpath={.rules}",
            """kubectl patch clusterrole system:basic-user -p '{"rules":[]}'""",
            unit("control-plane", "kube-apiserver"),
        ),
    ],
    "canal": [
        on("node-1", rules("cali"), FLUSH, pod("k8s-app=canal")),
        on("node-1", "ip route", "ip route del $(ip route | grep -m1 cali)", pod("k8s-app=canal")),
        on("node-1", VXLAN, "ip link del flannel.1", pod("k8s-app=canal")),
        on("node-1", FLANNEL_FILES, "rm -r /run/flannel /etc/cni", pod("k8s-app=canal")),
    ],
    "netlab-vxlan": [on("node1", VXLAN, ENTRIES.format(1, "0e:f1:a0:00:00:02"), FLANNELD)],
    "netlab-udp": [on("node1", device("flannel0"), "ip link del flannel0", FLANNELD)],
    "netlab-host-gw": [on("node1", "ip route", "ip route del 10.244.2.0/24", FLANNELD)],
}


@pytest.mark.parametrize("world", ["kubeadm", *repeats(*list(REPAIRS)[1:])])
def test_a_restart_restores_the_state(world):
    setup = SETUP.get(world, [])
    lines = [line for show, remove, restart in REPAIRS[world] for line in (show, remove, show, restart, show)]
    result = run("sandbox", "--world", world, "--json", lines=setup + lines)
    outputs = [json.loads(line)["out"] for line in result.stdout.splitlines()][len(setup) :]
    for index, repair in enumerate(REPAIRS[world]):
        before, damaged, after = outputs[5 * index : 5 * index + 5 : 2]
        assert damaged != before, repair
        assert after == before, repair
