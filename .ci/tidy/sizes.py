#!/usr/bin/env python3
"""Functions have at most 70 lines, source files 500 without their tests. `foo.rs` stands not beside `foo/`.

What is longer already stands in `known.txt` with its lines. It may shrink, not grow, and goes from there when it fits.
The lines that begin with `pub` are those of `public.py`.
"""

import re
import subprocess
import sys
from pathlib import Path

FUNCTION_MAX = 70
FILE_MAX = 500
GENERATED = ":!*/generated.rs"
KNOWN = Path(__file__).with_name("known.txt")
FUNCTION = re.compile(r"^(\s*)(?:pub(?:\([^)]*\))? )?(?:default )?(?:const )?(?:async )?(?:unsafe )?fn (\w+)")


def functions(lines):
    """Each function's name and lines, by the indentation that rustfmt gives its last brace."""
    for start, line in enumerate(lines):
        found = FUNCTION.match(line)
        if not found:
            continue
        head = next(at for at in range(start, len(lines)) if lines[at].endswith((";", "{", "}")))
        if lines[head].endswith("{"):
            end = lines.index(found[1] + "}", head)
            yield found[2], end - start + 1


def too_long():
    """What is longer than it may be: its name, its lines, and how many it may have."""
    listed = subprocess.run(["git", "ls-files", "-z", "*.rs", GENERATED], check=True, capture_output=True, text=True)
    for path in map(Path, filter(None, listed.stdout.split("\0"))):
        lines = path.read_text().splitlines()
        if "tests" not in path.parts and path.stem != "tests":
            tests = next((n for n, line in enumerate(lines) if line == "mod tests {"), len(lines))
            if tests > FILE_MAX:
                yield str(path), tests, FILE_MAX
        for name, count in functions(lines):
            if count > FUNCTION_MAX:
                yield f"{path}:{name}", count, FUNCTION_MAX
        if path.with_suffix("").is_dir() and path.parent.name != "tests":
            yield f"{path} beside {path.with_suffix('')}/", 1, 0


def main():
    allowed = KNOWN.read_text().splitlines()
    others = [line for line in allowed if line.startswith("pub ")]
    known = dict(line.rsplit(" ", 1) for line in allowed if line not in others)
    now = {name: (lines, most) for name, lines, most in too_long()}
    if sys.argv[1:] == ["--write"]:
        own = [f"{name} {lines}" for name, (lines, _) in now.items()]
        KNOWN.write_text("".join(f"{line}\n" for line in sorted(own + others)))
        return 0
    wrong = 0
    for name, (lines, most) in sorted(now.items()):
        if lines > int(known.get(name, most)):
            wrong += 1
            print(f"{name}: {lines} lines, and {known.get(name, most)} are allowed")
    for name, lines in sorted(known.items()):
        if now.get(name, (0,))[0] < int(lines):
            wrong += 1
            print(f"{name}: shorter than {lines} lines now; run {sys.argv[0]} --write")
    return wrong > 0


if __name__ == "__main__":
    sys.exit(main())
