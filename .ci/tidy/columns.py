#!/usr/bin/env python3
"""Comments and prose have at most 100 columns. Code is for rustfmt; a text that a program prints may be longer."""

import re
import subprocess
import sys
from pathlib import Path

COLUMNS = 100
GENERATED = ":!*/generated.rs"
COMMENT = re.compile(r"\s*//[/!]?")
# Tables, code, links and whatever else a line break would spoil.
FIXED = re.compile(r"\s*([|<\[#]|    )")


def prose(path, line):
    """The words of a line that could go on in the next one."""
    if path.suffix == ".rs":
        comment = COMMENT.match(line)
        return line[comment.end() :].removeprefix(" ") if comment else ""
    return line


def main():
    files = subprocess.run(["git", "ls-files", "-z", "*.rs", "*.md", GENERATED], check=True, capture_output=True, text=True)
    wrong = 0
    for path in map(Path, filter(None, files.stdout.split("\0"))):
        is_code = False
        for number, line in enumerate(path.read_text().splitlines(), start=1):
            words = prose(path, line)
            if words.startswith("```"):
                is_code = not is_code
            if len(line) > COLUMNS and words and not is_code and not FIXED.match(words) and " " in words.strip():
                print(f"{path}:{number}: {len(line)} columns")
                wrong += 1
    return wrong > 0


if __name__ == "__main__":
    sys.exit(main())
