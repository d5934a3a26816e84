#!/usr/bin/env python3
"""Files that prose names exist: links in Markdown, and code spans that look like paths."""

import re
import subprocess
import sys
from pathlib import Path

LINK = re.compile(r"\]\(([^)#:]+)\)")
SPAN = re.compile(r"`([a-z0-9_.-]+(?:/[a-z0-9_.-]+)+)`")
# Directories that exist once something ran.
MADE = ("target/", "millrace-dev")


def named(path):
    """The paths that a file names, each with the directories that it may start from."""
    text = path.read_text()
    if path.suffix == ".md":
        for link in LINK.findall(text):
            yield link, [path.parent]
    else:
        text = "\n".join(re.findall(r"//.*", text))
    crate = next((directory for directory in path.parents if (directory / "Cargo.toml").is_file()), path.parent)
    for span in SPAN.findall(text):
        first = span.split("/")[0]
        # Others are not paths of this repository: media types, rates, image names.
        if Path(first).is_dir() or (crate / "src" / first).is_dir():
            yield span, [Path(), path.parent, crate, crate / "src"]


def main():
    listed = subprocess.run(["git", "ls-files", "-z", "*.rs", "*.md"], check=True, capture_output=True, text=True)
    wrong = 0
    for path in map(Path, filter(None, listed.stdout.split("\0"))):
        for name, starts in named(path):
            if not name.startswith(MADE) and not any((start / name).exists() for start in starts):
                print(f"{path} names {name}, which is not there")
                wrong += 1
    return wrong > 0


if __name__ == "__main__":
    sys.exit(main())
