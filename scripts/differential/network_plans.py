"""Seeded sequences of commands that build a network by hand, with steps left out, repeated and reordered.

They run on the machines of the world `netlab-bare`: `node1`, `node2` and their router `lan`.
"""

import random
from dataclasses import dataclass, field
from typing import NamedTuple

NODES = ["node1", "node2"]
OUTSIDE = "8.8.8.8"


class Step(NamedTuple):
    machine: str
    line: str


@dataclass
class Plan:
    chance: random.Random
    steps: list[Step] = field(default_factory=list)
    # Each is a machine and a namespace on it.
    namespaces: list[tuple[str, str]] = field(default_factory=list)
    # Each is a machine, the `ip` command for one of its namespaces, and a device in it.
    links: list[tuple[str, str, str]] = field(default_factory=list)
    targets: list[str] = field(default_factory=list)

    def run(self, machine: str, *lines: str) -> None:
        self.steps += [Step(machine, line) for line in lines]

    def add_namespace(self, machine: str, name: str) -> None:
        self.namespaces.append((machine, name))
        self.run(machine, f"ip netns add {name}", f"ip -n {name} link set lo up")

    def configure(self, machine: str, namespace: str, device: str, address: str) -> None:
        ip = f"ip -n {namespace}" if namespace else "ip"
        self.links.append((machine, ip, device))
        self.targets.append(address)
        self.run(machine, f"{ip} addr add {address}/24 dev {device}", f"{ip} link set {device} up")

    def add_guest(self, machine: str, name: str, address: str, gateway: str) -> None:
        """A namespace with a veth pair, whose other end stays on the machine as `v-NAME`."""
        self.add_namespace(machine, name)
        if self.chance.random() < 0.5:
            self.run(machine, f"ip link add v-{name} type veth peer name eth0 netns {name}")
        else:
            self.run(machine, f"ip link add v-{name} type veth peer name c-{name}")
            self.run(machine, f"ip link set c-{name} netns {name}", f"ip -n {name} link set c-{name} name eth0")
        self.configure(machine, name, "eth0", address)
        self.run(machine, f"ip netns exec {name} ip route add default via {gateway}")

    def add_bridge(self, machine: str, subnet: str, first: int, names: list[str]) -> None:
        """The bridge gets the address `SUBNET.FIRST`, and the namespaces the ones after it."""
        gateway = f"{subnet}.{first}"
        self.run(machine, "ip link add br0 type bridge")
        self.configure(machine, "", "br0", gateway)
        for number, name in enumerate(names, first + 1):
            self.add_guest(machine, name, f"{subnet}.{number}", gateway)
            self.links.append((machine, "ip", f"v-{name}"))
            self.run(machine, f"ip link set v-{name} master br0", f"ip link set v-{name} up")
        self.run(machine, "sysctl -w net.ipv4.ip_forward=1")

    def add_nat(self, machine: str, subnet: str) -> None:
        self.targets += [OUTSIDE, "192.168.56.1"]
        self.run(machine, f"iptables -t nat -A POSTROUTING -s {subnet}.0/24 -o eth0 -j MASQUERADE")

    def add_tunnel(self, machine: str, remote: str) -> None:
        identifier = self.chance.choice([42] * 7 + [43])
        port = self.chance.choice([" dstport 4789"] * 7 + [""])
        self.run(machine, f"ip link add vx0 type vxlan id {identifier} remote {remote}{port} dev eth0")


def point_to_point(plan: Plan) -> None:
    plan.add_guest("node1", "red", "10.1.0.2", "10.1.0.1")
    plan.configure("node1", "", "v-red", "10.1.0.1")
    plan.run("node1", "sysctl -w net.ipv4.ip_forward=1")
    plan.add_nat("node1", "10.1.0")


def bridge_with_nat(plan: Plan) -> None:
    plan.add_bridge("node1", "10.1.0", 1, ["red", "blue", "green"][: plan.chance.randint(2, 3)])
    plan.add_nat("node1", "10.1.0")


def router_namespace(plan: Plan) -> None:
    plan.add_namespace("node1", "gw")
    for number, name in enumerate(["east", "west"], 1):
        plan.add_namespace("node1", name)
        plan.run("node1", f"ip link add to-{name} netns gw type veth peer name eth0 netns {name}")
        plan.configure("node1", "gw", f"to-{name}", f"10.{number}.0.1")
        plan.configure("node1", name, "eth0", f"10.{number}.0.2")
        plan.run("node1", f"ip -n {name} route add default via 10.{number}.0.1")
    plan.run("node1", "ip netns exec gw sysctl -w net.ipv4.ip_forward=1")


def host_gateway(plan: Plan) -> None:
    for own, other in [(1, 2), (2, 1)]:
        plan.add_bridge(f"node{own}", f"10.{own}.0", 1, ["red"])
        plan.run(f"node{own}", f"ip route add 10.{other}.0.0/24 via 192.168.56.1{other}")


def routed_tunnel(plan: Plan) -> None:
    for own, other in [(1, 2), (2, 1)]:
        plan.add_bridge(f"node{own}", f"10.{own}.0", 1, ["red"])
        plan.add_tunnel(f"node{own}", f"192.168.56.1{other}")
        plan.configure(f"node{own}", "", "vx0", f"10.0.0.{own}")
        plan.run(f"node{own}", f"ip route add 10.{other}.0.0/24 via 10.0.0.{other}")


def bridged_tunnel(plan: Plan) -> None:
    for own, other in [(1, 2), (2, 1)]:
        plan.add_bridge(f"node{own}", "10.1.0", own * 10, ["red"])
        plan.add_tunnel(f"node{own}", f"192.168.56.1{other}")
        plan.run(f"node{own}", "ip link set vx0 master br0", "ip link set vx0 up")


def moved_tunnel(plan: Plan) -> None:
    for own, other in [(1, 2), (2, 1)]:
        plan.add_namespace(f"node{own}", "red")
        plan.add_tunnel(f"node{own}", f"192.168.56.1{other}")
        plan.run(f"node{own}", "ip link set vx0 netns red")
        plan.configure(f"node{own}", "red", "vx0", f"10.0.0.{own}")


TOPOLOGIES = [
    point_to_point,
    bridge_with_nat,
    router_namespace,
    host_gateway,
    routed_tunnel,
    bridged_tunnel,
    moved_tunnel,
]


def disturbance(plan: Plan) -> Step:
    machine, ip, device = plan.chance.choice(plan.links)
    name = plan.chance.choice(plan.namespaces)[1]
    lines = [
        f"{ip} link set {device} down",
        f"{ip} link set {device} down; {ip} link set {device} up",
        f"{ip} link set {device} nomaster",
        f"{ip} link set {device} netns {name}",
        f"{ip} link del {device}",
        f"{ip} addr flush dev {device}",
        f"{ip} route del default",
        f"ip netns del {name}",
        "iptables -P FORWARD DROP",
        "iptables -A FORWARD -p icmp -j REJECT",
        "iptables -A INPUT -p udp --dport 4789 -j DROP",
        f"ip netns exec {name} iptables -A INPUT -p icmp -j DROP",
        f"nsenter --net=/run/netns/{name} sysctl -w net.ipv4.ip_default_ttl=2",
    ]
    return Step(machine, plan.chance.choice(lines))


def observations(plan: Plan) -> list[Step]:
    machines = sorted({machine for machine, _ in plan.namespaces})
    places = [(machine, "") for machine in machines] + [(m, f"ip netns exec {name} ") for m, name in plan.namespaces]
    # The kernel takes up to a second to follow a change of carrier.
    steps = [Step("node1", "sleep 1.2"), *(Step(machine, "ip netns") for machine in machines)]
    for machine, prefix in places:
        steps += [Step(machine, prefix + line) for line in ["ip -br link", "ip -4 -br addr", "ip route"]]
    pairs = [(place, target) for place in places for target in plan.targets]
    for (machine, prefix), target in plan.chance.sample(pairs, 8):
        steps.append(Step(machine, f"{prefix}ping -c 1 -W 0.5 {target}"))
    return steps


def sequence(seed: int) -> list[Step]:
    chance = random.Random(seed)
    plan = Plan(chance)
    TOPOLOGIES[seed % len(TOPOLOGIES)](plan)
    steps = list(plan.steps)
    for _ in range(chance.randint(0, 3)):
        index, other = chance.randrange(len(steps)), chance.randrange(len(steps))
        change = chance.choice(["omit", "move", "repeat", "disturb"])
        if change == "omit":
            del steps[index]
        elif change == "move":
            steps.insert(other, steps.pop(index))
        elif change == "repeat":
            steps.insert(other, steps[index])
        else:
            steps.insert(max(index, other) + 1, disturbance(plan))
    return steps + observations(plan)


def loop(plan: Plan, number: int) -> list[Step]:
    """Commands that may close a loop of bridges, routes or tunnels."""
    machine, ip, device = plan.chance.choice(plan.links)
    target, via = plan.chance.choice(plan.targets), plan.chance.choice(plan.targets)
    remote = "192.168.56.12" if machine == "node1" else "192.168.56.11"
    pair = f"ip link add a{number} type veth peer name b{number}"
    tunnel = f"ip link add t{number} type vxlan id {number + 50} remote {remote} dstport 4789"
    lines = [
        f"{pair}; ip link set a{number} master br0 up; ip link set b{number} master br0 up",
        f"{tunnel}; ip link set t{number} master br0 up",
        f"{ip} route replace {target} via {via}",
        f"{ip} route replace default via {via}",
        f"ip route replace {remote} via {via}",
        f"{ip} route replace {remote} dev {device}",
        "ip link set eth0 master br0",
    ]
    line = plan.chance.choice(lines)
    return [Step(node, line.replace(remote, f"192.168.56.1{2 - index}")) for index, node in enumerate(NODES)]


def looping_sequence(seed: int) -> list[Step]:
    """A real kernel may storm forever on these, so they are run only on the model."""
    plan = Plan(random.Random(seed))
    TOPOLOGIES[seed % len(TOPOLOGIES)](plan)
    loops = [step for number in range(4) for step in loop(plan, number)]
    return plan.steps + loops + [step for step in observations(plan) if "ping" in step.line]
