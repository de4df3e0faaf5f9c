"""The page's label selector accepts, rejects and matches what `kubectl get -l` does."""

import itertools
import json
import shlex
import subprocess

from modules import load

PODS = {
    "a": {"app": "web", "tier": "front", "rank": "1"},
    "b": {"app": "web", "rank": "10", "example.com/team": "A_b.c"},
    "c": {"app": "db", "tier": "", "rank": "high"},
    "d": {"in": "notin", "constructor": "x", "rank": "9007199254740993"},
    "e": {"app": "in", "rank": "007"},
}
SELECTORS = [
    *["app=web", "app==web", "app!=web", " app = web , tier ", "app=web,app=db", "app=Web", "tier=", "tier!=,app"],
    *["app in (web,db)", "app notin (web)", "app in(in)", "tier in ()", "tier in (front,)", "tier notin (,front)"],
    *["tier in (a,,front)", "tier", "!tier", "! tier,app", "in in (notin)", "constructor", "!toString"],
    *["rank>1", "rank<10", "rank>6,rank<8", "rank>9007199254740992", "example.com/team=A_b.c", "a" * 63],
    *["app=web,", ",app", "app web", "app===web", "app=a=b", "!app=web", "!!app", "app in web", "app in (web"],
    *["app in (a b)", "app in (a))", "rank>", "rank>x", "rank>-1", "rank>=1", "rank>1.5", "rank<9223372036854775808"],
    *["app=-web", "app=a/b", "app=网", "app:web", "-app", "/app", "a/b/c", "Example.com/team", "a..b/c", "a/"],
    *["a" * 64, "app=" + "a" * 64, "a" * 253 + "/b", "a" * 254 + "/b"],
    *(" ".join(words) for words in itertools.product(["app", "!", ",", "=", "in", "()"], repeat=3)),
]
MATCH = """([selectors, pods]) => selectors.map((text) => {
  try {
    const selector = new LabelSelector(text);
    return Object.keys(pods).filter((name) => selector.matches(pods[name]));
  } catch (error) {
    if (error instanceof SelectorError) return "invalid";
    throw error;
  }
})"""


def test_selectors_agree_with_kubectl(page, kubestep):
    lines = [
        f"kubectl run {name} --image=nginx -l " + ",".join(f"{key}={value}" for key, value in labels.items())
        for name, labels in PODS.items()
    ]
    lines += [f"kubectl get pods -o name {shlex.quote('--selector=' + selector)}" for selector in SELECTORS]
    output = subprocess.run(
        [kubestep, "sandbox", "--json"], input="\n".join(lines), capture_output=True, text=True, timeout=60, check=False
    ).stdout
    results = [json.loads(line) for line in output.splitlines()][len(PODS) :]
    expected = ["invalid" if result["exit"] else result["out"].replace("pod/", "").split() for result in results]
    assert expected[0] == ["a", "b"]

    load(page, "viewer/selector")
    found = page.evaluate(MATCH, [SELECTORS, PODS])
    assert dict(zip(SELECTORS, found, strict=True)) == dict(zip(SELECTORS, expected, strict=True))
