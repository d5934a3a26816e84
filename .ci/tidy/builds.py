#!/usr/bin/env python3
"""The manifests keep the release optimised and free of test code, and every unit test running."""

import re
import subprocess
import sys
import tomllib
from pathlib import Path

from crates import crates

OVERRIDES_MAX = 15


def errors():
    command = ["cargo", "tree", "--locked", "--package=node", "--edges=normal", "--format={p} {f}"]
    if "test-util" in subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout:
        yield "the image would have tokio's feature test-util, which is for tests"

    profiles = tomllib.loads(Path("Cargo.toml").read_text())["profile"]
    overrides = [item for name in ("release", "dist") for item in profiles[name].get("package", {}).items()]
    if len(overrides) > OVERRIDES_MAX:
        yield f"the release has {len(overrides)} overrides, and {OVERRIDES_MAX} are allowed"
    for name, settings in overrides:
        if settings != {"opt-level": 1}:
            yield f"the release's override for {name} must be opt-level = 1"

    for crate in crates():
        if tomllib.loads((crate / "Cargo.toml").read_text()).get("lib", {}).get("test", True):
            continue
        for path in crate.glob("src/**/*.rs"):
            if re.search(r"#\[(tokio::)?test\b", path.read_text()):
                yield f"{path} has a test that never runs: remove `test = false` from {crate}/Cargo.toml"


if __name__ == "__main__":
    sys.exit("\n".join(errors()) or 0)
