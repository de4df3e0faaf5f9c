"""What the recorded Helm workflows cannot show: running pods, notes and help pages."""

import json
import subprocess

import pytest
from support import KUBESTEP

REPOSITORY = "helm repo add tutor https://charts.kubestep.example"


def run(folder, *lines, language="en"):
    words = [word for line in lines for word in ("-c", line)]
    command = [KUBESTEP, "sandbox", "--json", "--lang", language, *words]
    result = subprocess.run(command, cwd=folder, input=b"", capture_output=True, timeout=120, check=False)
    return [json.loads(row) for row in result.stdout.splitlines()]


def test_scaffold_and_built_in_charts_run(tmp_path):
    rows = run(
        tmp_path,
        REPOSITORY,
        "helm create demo && helm install demo ./demo",
        "helm install web tutor/webapp --set message=Hi",
        "helm install store tutor/shop",
        "kubectl get deploy -o jsonpath='{range .items[*]}{.metadata.name}={.status.readyReplicas} {end}'",
        "kubectl exec deploy/web -- curl -s localhost",
        "kubectl exec deploy/store-cache -- redis-cli config get maxmemory",
        "kubectl logs job/store-migrate",
    )
    assert [row["out"] for row in rows[4:]] == [
        "demo=1 store=1 store-cache=1 web=1 ",
        "Hi\n",
        "maxmemory\n67108864\n",
        "Migrated the database for revision 1\n",
    ]
    assert not any(row.get("notes") for row in rows)
    assert not (tmp_path / "demo").exists()


@pytest.mark.parametrize(
    "line",
    [
        "helm repo add jetstack https://charts.jetstack.io",
        "helm install web oci://registry.example.com/charts/nginx",
        "helm show values nginx --repo https://charts.example.com",
        "helm search hub nginx",
    ],
)
def test_other_sources_get_a_note_that_names_the_built_in_repository(line, tmp_path):
    (row,) = run(tmp_path, line)
    assert row["exit"] == 1
    assert REPOSITORY in row["notes"][0]


def test_an_archive_needs_a_top_folder(tmp_path):
    rows = run(tmp_path, "helm create demo; cd demo; tar -czf ../flat.tgz Chart.yaml; cd ..", "helm template flat.tgz")
    assert rows[1]["err"] == "Error: chart yaml not in base directory\n"


def test_help_lists_commands_and_flags_in_both_languages(tmp_path):
    top, install = run(tmp_path, "helm --help", "helm install --help")
    assert "rollback" in top["out"]
    assert "--create-namespace" in install["out"]
    assert "--namespace" in install["out"]
    assert "命名空间不存在时创建它" in run(tmp_path, "helm install -h", language="zh-Hans")[0]["out"]
