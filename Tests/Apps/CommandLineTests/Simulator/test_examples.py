"""The API server accepts the manifests that kubestep serves under k8s.io/examples."""

import json
from pathlib import Path

from support import run

NAMES = (Path(__file__).parents[3] / "Fixtures/examples.txt").read_text().split()
NAMESPACES = (
    "constraints-cpu-example constraints-mem-example cpu-example development dra-tutorial mem-example "
    "pod-resources-example qos-example"
)
# What the server says about the files that it refuses.
REFUSED = {
    "application/job/job-tmpl.yaml": "process-item-$ITEM",
    "dra/deviceclass.yaml": "no matches for kind",
    "dra/driver-install/deviceclass.yaml": "no matches for kind",
    "dra/driver-install/example/resourceclaim.yaml": "no matches for kind",
    "dra/resourceclaim.yaml": "no matches for kind",
    "dra/resourceclaimtemplate.yaml": "no matches for kind",
    "pods/security/seccomp/kind.yaml": "no matches for kind",
    "service/networking/dual-stack-ipfamilies-ipv6.yaml": "not configured on this cluster",
    "service/networking/dual-stack-prefer-ipv6-lb-svc.yaml": "not configured on this cluster",
}


def test_the_server_accepts_every_manifest():
    names = [name for name in NAMES if name.endswith((".yaml", ".json")) and "/profiles/" not in name]
    setup = [
        f"for name in {NAMESPACES}; do kubectl create namespace $name; done",
        "kubectl create priorityclass high --value=10",
        "kubectl create serviceaccount build-robot",
        "kubectl create -f https://k8s.io/examples/customresourcedefinition/shirt-resource-definition.yaml",
    ]
    lines = setup + [f"kubectl apply --dry-run=server -f https://k8s.io/examples/{name}" for name in names]
    words = [word for line in lines for word in ("-c", line)]
    result = run("sandbox", "--json", "--world", "single", "--kubernetes", "1.34", *words)
    rows = [json.loads(row) for row in result.stdout.splitlines()][len(setup) :]
    errors = {name: row["err"] for name, row in zip(names, rows, strict=True) if row["exit"]}
    assert {name: text for name, text in errors.items() if name not in REFUSED} == {}
    assert [name for name, text in REFUSED.items() if text not in errors.get(name, "")] == []
