"""`kubectl edit` shows an object as the world's release serializes it. The editor is a mock."""

from pathlib import Path

import pytest
from support import terminal


@pytest.mark.parametrize(("release", "nulls"), [("1.33", 1), ("1.34", 0)])
def test_null_creation_timestamp(monkeypatch, release, nulls):
    editor = Path("editor").absolute()
    editor.write_text('#!/bin/sh\necho "nulls=$(grep -c "Timestamp: null" "$1")"\nsed -i s/:1.27/:1.28/ "$1"\n')
    editor.chmod(0o755)
    monkeypatch.setenv("KUBE_EDITOR", str(editor))
    child = terminal("sandbox", "--world", "single", "--kubernetes", release)
    child.expect("kubestep> ")
    child.sendline("kubectl create deployment web --image=nginx:1.27; kubectl edit deployment web --output-patch")
    child.expect_exact(f"nulls={nulls}")
    child.expect_exact("deployment.apps/web edited")
    assert "nginx:1.28" in child.before
    assert "creationTimestamp" not in child.before
    child.close()
