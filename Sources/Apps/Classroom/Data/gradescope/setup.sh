#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder's image.
set -euo pipefail
source=${AUTOGRADER_ROOT:-/autograder}/source
program=$source/bin/kubestep
chmod +x "$program"
if ! "$program" --version; then
  # The image lacks a library or has an older glibc, so use those of the machine that built the package.
  command -v patchelf >/dev/null || { apt-get update && apt-get install --yes patchelf; }
  loader=$(echo "$source"/lib/ld-*)
  chmod +x "$loader"
  patchelf --set-interpreter "$loader" --force-rpath --set-rpath "$source/lib" "$program"
  "$program" --version
fi
