#!/usr/bin/env python3
"""What nobody outside of its crate uses is `pub(crate)` or less.

It is used outside if another crate has its name, or the crate's own programs, tests, examples or benchmarks do; a type also
if it stands in the signature of something that is. Exceptions stand in `known.txt` as `pub CRATE NAME`, and go from there when
they are none any more: `--write` does that. `--fix` narrows everything that can be (`narrow.py`).
"""

import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import narrow
from crates import crate_of, crates, dependents

KNOWN = Path(__file__).with_name("known.txt")
ITEM = re.compile(r"^(\s*)pub (?:(?:const|async) )*(fn|struct|enum|const|static|type|trait|mod) (\w+)")
EXPORT = re.compile(r"^\s*pub use ([^;]+);", re.M)
# What a path in a `use` ends with is the name that it gives.
LEAF = re.compile(r"(\w+)\s*(?=[,}]|$)")
# A type that an implementation of a trait names.
ASSOCIATED = re.compile(r"^\s+type \w+ = ([^;]+);", re.M)
# A hand-written type in a public field of generated code.
IN_GENERATED = re.compile(r"\bcrate::(?:\w+::)*([A-Z]\w*)")
WORD = re.compile(r"\w+")


@dataclass
class Item:
    """Something public, with the words that one has to know to use it."""

    path: Path
    line: int
    name: str
    words: set


def library(crate, texts):
    """The sources of a crate's library: without its programs, and without modules that `main.rs` alone has."""
    source = Path(crate, "src")
    programs = {"main.rs", "bin"}
    for module in re.findall(r"^mod (\w+);", texts.get(source / "main.rs", ""), re.M):
        programs |= {module, f"{module}.rs"}
    inside = {path: text for path, text in texts.items() if path.is_relative_to(source)}
    return {path: text for path, text in inside.items() if path.relative_to(source).parts[0] not in programs}


def signature(lines, start, indent, kind):
    """The words of an item, without a function's body or a private field."""
    ends = ("{}", *{"fn": ("{", ";"), "trait": ()}.get(kind, (";",)))
    end = next(at for at in range(start, len(lines)) if lines[at].endswith(ends) or lines[at] == indent + "}")
    seen = lines[start : end + 1]
    if kind == "struct":
        seen = [line for line in seen if "pub " in line]
    return set() if kind == "mod" else set(WORD.findall("\n".join(seen)))


def items(path, text):
    """Everything in a file that is `pub`, but for fields."""
    lines = text.splitlines()
    for start, line in enumerate(lines):
        if found := ITEM.match(line):
            indent, kind, name = found.groups()
            yield Item(path, start + 1, name, signature(lines, start, indent, kind) - {name})
    for export in EXPORT.finditer(text):
        line = text.count("\n", 0, export.start(1)) + 1
        for name in LEAF.findall(export[1]):
            yield Item(path, line, name, set())


def too_public(crate, texts):
    """The items of a crate that nobody outside of it uses."""
    # Fuzz targets belong to no crate of the workspace.
    users = dependents(crate) | {crate, None}
    own = library(crate, texts)
    others = [text for path, text in texts.items() if path not in own and crate_of(path) in users]
    used = set(WORD.findall("\n".join(others)))
    for text in own.values():
        used.update(*map(WORD.findall, ASSOCIATED.findall(text)))
    used.update(IN_GENERATED.findall(own.get(Path(crate, "src/generated.rs"), "")))
    left = [item for path, text in own.items() if path.name != "generated.rs" for item in items(path, text)]
    while True:
        shown = [item for item in left if item.name in used]
        if not shown:
            return left
        left = [item for item in left if item.name not in used]
        # Names of functions and modules are no types.
        used.update(word for item in shown for word in item.words if word[0].isupper())


def main():
    listed = subprocess.run(["git", "ls-files", "-z", "*.rs"], check=True, capture_output=True, text=True)
    paths = [path for path in map(Path, filter(None, listed.stdout.split("\0"))) if path.is_file()]
    # A comment leaves an empty line.
    texts = {path: re.sub(r"^ *//.*", "", path.read_text(), flags=re.M) for path in paths}
    libraries = [crate for crate in crates() if (crate / "src/lib.rs").exists() and dependents(crate)]
    found = [(f"pub {crate} {item.name}", item) for crate in libraries for item in too_public(crate, texts)]
    if sys.argv[1:] == ["--fix"]:
        narrow.narrow((item.path, item.line, item.name) for _, item in found)
        return 0
    now, lines = {name for name, _ in found}, set(KNOWN.read_text().splitlines())
    known = {line for line in lines if line.startswith("pub ")}
    if sys.argv[1:] == ["--write"]:
        KNOWN.write_text("".join(f"{line}\n" for line in sorted(lines - known | now)))
        return 0
    for name, item in found:
        if name not in known:
            print(f"{item.path}:{item.line}: only its crate uses {item.name}: make it pub(crate)")
    if known - now:
        print(f"{KNOWN.name} allows more than is needed, such as `{min(known - now)}`; run {sys.argv[0]} --write")
    return now != known


if __name__ == "__main__":
    sys.exit(main())
