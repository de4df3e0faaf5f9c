"""`kubectl explain` describes every field of the Gateway API's CRDs."""

import json
import re

import pytest
from support import repeats, run

URL = "https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.6.1/standard-install.yaml"


def outputs(lines, *options):
    result = run("sandbox", "--json", *options, lines=[f"kubectl create -f {URL}", *lines])
    return [json.loads(row)["out"] for row in result.stdout.splitlines()][1:]


def objects(path, schema):
    """The path of each object that has fields."""
    if fields := schema.get("items", schema).get("properties"):
        yield path
        for name, field in fields.items():
            yield from objects(f"{path}.{name}", field)


@pytest.mark.parametrize("language", repeats("zh-Hans", "en"))
def test_every_field_is_described(language):
    paths = []
    for item in json.loads(outputs(["kubectl get crd -o json"])[0])["items"]:
        paths += objects(item["spec"]["names"]["plural"], item["spec"]["versions"][0]["schema"]["openAPIV3Schema"])
    assert "gateways.status.listeners.conditions" in paths
    pages = outputs([f"kubectl explain {path}" for path in paths], "--lang", language)
    for path, page in zip(paths, pages, strict=True):
        assert "FIELDS:" in page and not re.search("<empty>|<no description>|CustomResourceDefinition", page), path
        assert page.isascii() == (language == "en"), path


def test_a_description_depends_on_the_path():
    http, grpc = outputs([f"kubectl explain {kind}route.spec.rules.matches.method" for kind in ("http", "grpc")])
    assert "The HTTP method" in http and "The gRPC service and method" in grpc


def test_recursion_reaches_the_innermost_fields():
    assert "replacePrefixMatch" in outputs(["kubectl explain httproute --recursive"])[0]
