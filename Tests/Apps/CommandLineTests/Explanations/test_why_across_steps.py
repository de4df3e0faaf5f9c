"""`why` in a step that starts a new timeline."""

from support import MINE, author, edit_yaml, run


def test_a_cause_from_a_branch_of_an_earlier_step_is_forgotten():
    author("intro aside summary")
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][1].update(before=["kubectl create ns later"]))
    on_a_branch = ["kubectl create ns first", "undo", "kubectl create ns second", "kubectl run a -n no --image=nginx"]
    result = run("learn", "demo", *MINE, lines=[*on_a_branch, "why", "", "kubectl get ns missing", "why", "", ""])
    assert "Fatal error" not in result.stderr
    assert "missing" in result.stdout.rpartition("Cause: ")[2]
    assert "Repaired" not in result.stdout
