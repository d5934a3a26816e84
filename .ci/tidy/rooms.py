#!/usr/bin/env python3
"""The top modules ("rooms") of each crate use each other in one direction only: no cycles."""

import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

from crates import crates

# `crate::a::b`, `super::a`, and the start of a list of either.
PATH = re.compile(r"\b(crate|super)((?:::(?:super|[a-z_0-9]+|[A-Z]\w*|\{))+)")
WORD = re.compile(r"[A-Za-z_]\w*")


def sources(crate):
    """Each source file with the path of its module."""
    listed = subprocess.run(
        ["git", "ls-files", "-z", f"{crate}/src/**.rs", f"{crate}/src/*.rs"], check=True, capture_output=True, text=True
    )
    for name in sorted(set(filter(None, listed.stdout.split("\0")))):
        parts = Path(name).relative_to(f"{crate}/src").with_suffix("").parts
        yield Path(name), parts[:-1] if parts[-1] in ("mod", "lib", "main") else parts


def code(text):
    """A file's text without comments and strings, up to its own tests."""
    text = text.split("#[cfg(test)]\nmod tests {")[0]
    text = re.sub(r"//[^\n]*", "", text)
    return re.sub(r'"(?:[^"\\]|\\.)*"', '""', text, flags=re.S)


def heads(text, at):
    """The first names in the braces that open before `at`, such as `a` and `b` of `{a::c, b}`."""
    depth, first = 1, True
    while depth:
        char = text[at]
        word = WORD.match(text, at)
        if char == "{":
            depth += 1
        elif char == "}":
            depth -= 1
        elif char == "," and depth == 1:
            first = True
        elif word:
            if first and depth == 1:
                yield word.group()
            first, at = False, word.end() - 1
        at += 1


def uses(module, text):
    """The absolute paths of modules that a module's code names."""
    for found in PATH.finditer(text):
        steps = found.group(2).removeprefix("::").split("::")
        at = [] if found.group(1) == "crate" else list(module[:-1])
        while steps and steps[0] == "super":
            at, steps = at[:-1], steps[1:]
        if steps and steps[-1] == "{":
            for head in heads(text, found.end()):
                yield (*at, *steps[:-1], head)
        else:
            yield (*at, *steps)


def arrows(crate):
    """For each pair of rooms where one uses the other: the files that do."""
    files = [(path, module) for path, module in sources(crate) if module and module[-1] != "tests" and "tests" not in module]
    rooms = {module[0] for _, module in files}
    found = defaultdict(set)
    for path, module in files:
        # A generated field may have a hand-written type, whose module also uses generated types.
        if path.name == "generated.rs":
            continue
        for used in uses(module, code(path.read_text())):
            if used and used[0] in rooms and used[0] != module[0]:
                found[module[0], used[0]].add(str(path))
    return found


def circles(pairs):
    """The sets of rooms of which each can reach all others (Tarjan's strongly connected components)."""
    following = defaultdict(set)
    for a, b in pairs:
        following[a].add(b)
    reach = {}
    for start in list(following):
        seen, left = set(), [start]
        while left:
            for room in following.get(left.pop(), set()) - seen:
                seen.add(room)
                left.append(room)
        reach[start] = seen
    knots = {frozenset(b for b in reach[a] if a in reach.get(b, ())) for a in reach if a in reach[a]}
    return sorted(sorted(knot) for knot in knots)


def main():
    wrong = 0
    for crate in crates():
        found = arrows(crate)
        for knot in circles(found):
            wrong += 1
            print(f"{crate}: a cycle of {', '.join(knot)}")
            for (a, b), files in sorted(found.items()):
                if a in knot and b in knot:
                    print(f"  {a} -> {b}: {', '.join(sorted(files)[:4])}")
    return wrong > 0


if __name__ == "__main__":
    sys.exit(main())
