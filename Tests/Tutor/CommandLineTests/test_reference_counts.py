"""The wrappers of `CHeap/ReferenceCounts.c`, linked to a runtime that prints its calls."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest
from support import ROOT

RUNTIME = r"""
#include <stdio.h>
#define DEFINE(name) \
  void *swift_##name(void *object) { puts("atomic"); return object; } \
  void *swift_nonatomic_##name(void *object) { puts("plain"); return object; }
DEFINE(retain) DEFINE(release) DEFINE(retain_n) DEFINE(release_n)
"""
PROGRAM = """
#include <assert.h>
#include <pthread.h>
#include <semaphore.h>
void *swift_retain(void *);
void ch_grow_ahead(void);
sem_t gates[2];
pthread_t ids[2];
void retain(void *object) { assert(swift_retain(object) == object); }
void *work(void *gate) { sem_wait(gate); return swift_retain(gate); }
void start(int n) { sem_init(gates + n, 0, 0); assert(!pthread_create(ids + n, 0, work, gates + n)); }
void finish(int n) { void *result; sem_post(gates + n); pthread_join(ids[n], &result); assert(result == gates + n); }
void fail_to_start(void) {
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, 1L << 60);
  assert(pthread_create(ids, &attributes, work, gates));
}
int main(void) { STEPS }
"""


@pytest.mark.parametrize(
    ("steps", "calls"),
    [
        ("retain(ids); start(0); retain(ids); finish(0); retain(ids);", "plain atomic atomic plain"),
        ("start(0); start(1); finish(0); retain(ids); finish(1); retain(ids);", "atomic atomic atomic plain"),
        ("ch_grow_ahead(); retain(ids);", "plain"),
        ("fail_to_start(); retain(ids);", "plain"),
        ("retain(0); retain((void *)-8); retain(ids);", "plain"),
    ],
)
def test_counting_is_atomic_only_while_another_thread_runs(steps, calls):
    Path("runtime.c").write_text(RUNTIME)
    Path("main.c").write_text(PROGRAM.replace("STEPS", steps))
    names = re.search(r"let wrappedFunctions.*= \[([^]]*)", (ROOT / "Package.swift").read_text())[1]
    flags = [f"-Wl,--wrap={name}" for name in re.findall(r"\w+", names)]
    clang = Path(shutil.which("swift")).resolve().with_name("clang")
    heap = ROOT / "Sources/Support/CHeap"
    sources = ["main.c", "runtime.c", *heap.glob("*.c")]
    subprocess.run([clang, "-O2", "-pthread", f"-I{heap}/include", *flags, *sources], check=True)
    assert subprocess.check_output(["./a.out"], text=True, timeout=30).split() == calls.split()
