"""kubestep refuses the invalid values that a real API server refused."""

import copy
import json

import pytest
from differential import validation
from support import KUBESTEP, run, write

MANIFESTS = validation.manifests()


@pytest.mark.parametrize("kind", MANIFESTS)
def test_bad_values_get_the_real_answer(kind, tmp_path):
    model = validation.ask_model(MANIFESTS[kind], KUBESTEP, tmp_path)
    assert model["unchanged"] == []
    assert validation.differences(kind, validation.recorded()[kind], model) == []


def test_a_world_with_an_invalid_value_still_loads():
    volume = copy.deepcopy(MANIFESTS["PersistentVolume"])
    volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"][0]["matchExpressions"][0]["operator"] = "Equal"
    write("world.yaml", json.dumps({"nodes": [{"name": "node-1"}], "objects": [volume]}))
    assert run("sandbox", "--world", "world.yaml", "-c", "kubectl label pv disk old=yes").returncode == 0
    write("volume.json", json.dumps(volume))
    assert "not a valid selector operator" in run("sandbox", "-c", "kubectl create -f volume.json").stderr
