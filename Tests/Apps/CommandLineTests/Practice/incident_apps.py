"""Applications of different shapes for `incident`, each with a request of its own. NODE is the alert's machine."""

import json
from typing import NamedTuple

STATUS = "curl -s -m 3 -o /dev/null -w '%{http_code}'"


class Application(NamedTuple):
    world: str
    setup: list[str]
    url: str
    request: str


def apply(*objects):
    return f"printf %s '{json.dumps({'apiVersion': 'v1', 'kind': 'List', 'items': objects})}' | kubectl apply -f -"


def workload(kind, name, container, **spec):
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "main", **container}]}}
    spec |= {"selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def service(name, port=80, **spec):
    spec |= {"selector": {"app": name}, "ports": [{"port": port}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}


def inside(name, namespace="default"):
    return f"on NODE {STATUS} $(kubectl -n {namespace} get svc {name} -o jsonpath={{.spec.clusterIP}})"


def routed(host, resource):
    address = {"ingress": ".status.loadBalancer.ingress[0].ip", "gateway": ".status.addresses[0].value"}[resource]
    save = f"ADDRESS=$(kubectl get {resource} front -o jsonpath='{{{address}}}')"
    return save, f"{STATUS} -H 'Host: {host}' $ADDRESS"


NGINX = {"image": "nginx:1.27"}
SLOW = 'setTimeout(() => require("http").createServer((_, r) => r.end(process.env.HOSTNAME + " ok")).listen(80), 9000)'
COUNTER = """import os, flask, redis
app = flask.Flask(__name__)
@app.route("/")
def home():
    visits = redis.Redis(host=os.environ["CACHE"], socket_connect_timeout=1).incr("visits")
    return f"You are visitor {visits}"
app.run(host="0.0.0.0", port=80)
"""
FRONT = {
    "image": "python:3.12",
    "command": ["sh", "-c", "pip install flask redis && python -c \"$SOURCE\""],
    "env": [{"name": "SOURCE", "value": COUNTER}, {"name": "CACHE", "value": "cache"}],
}
TIERS = [
    workload("Deployment", "cache", {"image": "redis:7.4"}),
    service("cache", 6379),
    workload("Deployment", "front", FRONT),
    service("front"),
]
GATEWAY = {"apiVersion": "gateway.networking.k8s.io/v1", "metadata": {"name": "front"}}
LISTENERS = {"gatewayClassName": "nginx", "listeners": [{"name": "http", "port": 80, "protocol": "HTTP"}]}
ROUTE = {
    "parentRefs": [{"name": "front"}],
    "hostnames": ["docs.example"],
    "rules": [{"backendRefs": [{"name": "docs", "port": 80}]}],
}
SAVE_INGRESS, TO_INGRESS = routed("shop.example", "ingress")
SAVE_GATEWAY, TO_GATEWAY = routed("docs.example", "gateway")

APPLICATIONS = {
    "plain": Application(
        "default",
        ["kubectl create deployment web --image=nginx", "kubectl expose deployment web --port=80"],
        "",
        inside("web"),
    ),
    "namespaced": Application(
        "single",
        [
            "kubectl create namespace shop",
            "kubectl -n shop create deployment site --image=httpd:2.4 --replicas=2",
            "kubectl -n shop expose deployment site --port=80 --type=NodePort",
        ],
        "",
        inside("site", "shop"),
    ),
    "balanced": Application(
        "cloud",
        [apply(workload("Deployment", "web", NGINX, replicas=3), service("web", type="LoadBalancer"))],
        "",
        f"{STATUS} 203.0.113.10",
    ),
    "slow": Application(
        "default",
        [apply(workload("Deployment", "app", {"image": "node:22", "args": ["node", "-e", SLOW]}), service("app"))],
        "app",
        inside("app"),
    ),
    "stateful": Application(
        "minikube",
        [apply(workload("StatefulSet", "store", NGINX, replicas=2, serviceName="store"), service("store"))],
        "http://store.default.svc.cluster.local/",
        inside("store"),
    ),
    "daemon": Application(
        "kubeadm",
        [apply(workload("DaemonSet", "agent", NGINX), service("agent"))],
        "",
        inside("agent"),
    ),
    "tiers": Application("canal", [apply(*TIERS)], "http://front", inside("front")),
    "chart": Application(
        "default", ["helm create site", "helm install blog ./site"], "", inside("blog-site")
    ),
    "ingress": Application(
        "exam",
        [
            apply(*TIERS),
            "kubectl create ingress front --class=nginx --rule='shop.example/*=front:80'",
            "sleep 70",
            SAVE_INGRESS,
        ],
        "shop.example",
        TO_INGRESS,
    ),
    "gateway": Application(
        "exam",
        [
            apply(workload("Deployment", "docs", NGINX), service("docs")),
            apply({**GATEWAY, "kind": "Gateway", "spec": LISTENERS}, {**GATEWAY, "kind": "HTTPRoute", "spec": ROUTE}),
            "sleep 30",
            SAVE_GATEWAY,
        ],
        "docs.example",
        TO_GATEWAY,
    ),
}
