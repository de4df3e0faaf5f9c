"""Only the Platform target calls the operating system."""

import re

from support import ROOT

# Foundation and Dispatch re-export the C library.
SYSTEM_IMPORT = re.compile(r"(?m)^[^/\n\"]*\bimport (?:\w+ )?(?:Glibc|SwiftGlibc|Musl|Darwin|Dispatch|Foundation\w*)\b")


def test_only_platform_imports_the_c_library():
    sources = ROOT / "Sources"
    importers = {
        "/".join(path.relative_to(sources).parts[:2])
        for path in sources.rglob("*.swift")
        if SYSTEM_IMPORT.search(path.read_text())
    }
    # The plugin runs during the build and is not part of the program.
    assert importers == {"Apps/Platform", "Development/GeneratedSourcesPlugin"}
