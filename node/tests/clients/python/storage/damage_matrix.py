"""Damages every kind of file in the data directories of three real nodes, and restarts them all.

    damage_matrix.py BINARY DIRECTORY ADDRESS... [--all | --only PATTERN] [--seed NUMBER]

It needs nine free addresses. While a good copy is left, every acknowledged item must be read without a command.
Otherwise the script runs the command that the error names, and all other items must be read.

By default it runs the scenarios, and cases that cover each kind, harm, number of nodes and moment.
"""

import argparse
import contextlib
import itertools
import pathlib
import random
import re
import shutil
import sys
import time
import traceback

from storage.damage import files, scenarios, stage
from storage.damage.files import FLIP, HARMS, KIND, REMOVE
from storage.damage.items import GROUPS
from storage.damage.nodes import Failed, Nodes

STOPPED, RUNNING = MOMENTS = ("stopped", "running")
DIRECTORIES = ("payloads", "segments", "checkpoints", "wal", "journal")
# The cases of a run without --all. Some damage several files, which saves time.
COVERING = [
    "old segment cut + wal.id flip + owner remove + node.json flip + journal flip, 3, stopped",
    "active segment flip + old outline flip + scrubber position cut + lock remove, 3, running",
    "active segment remove + claim remove, 2, stopped",
    "active segment cut, 3, stopped",
    "prepared segment remove + spare segment cut + active outline cut + second claim flip, 3, stopped",
    "queue checkpoint flip + catalog checkpoint flip + manifest cut + patch cut, 3, stopped",
    "shard checkpoint remove, 3, stopped",
    "catalog checkpoint cut, 2, stopped",
    "queue payloads cut, 3, running",
    "shard payloads remove, 1, running",
    "linked segment remove, 3, stopped",
    "checkpoints absent, 3",
]


def damage_node(items, node, turn, harms, draw):
    """Returns the items that the node may have lost."""
    risk = set()
    for kind, harm, paths in [(kind, harm, kind.find(node.data)) for kind, harm in harms]:
        assert paths, f"node {node.number} has no {kind.name}"
        path = paths[turn % len(paths)]
        data = path.read_bytes()
        at = 0 if harm == REMOVE else files.place(items, data, turn, draw)
        files.damage(path, harm, at)
        if harm != FLIP:
            risk |= kind.holds(items, data, at)
    return risk


def damage_files(items, draw, harms, count, moment):
    nodes = items.nodes
    if moment == RUNNING:
        nodes.restart()
    risks = [damage_node(items, node, turn, harms, draw) for turn, node in enumerate(draw.sample(nodes, count))]
    may_lose = set.intersection(*risks) if count == len(nodes) else set()
    if moment == RUNNING:
        if not may_lose:
            for group in GROUPS:
                items.write(group)
            stage.await_replicated(nodes)
        nodes.await_scrub(1)
    return stage.check_all_is_back(items, may_lose)


def hide_directory(items, draw, name, count):
    nodes = items.nodes
    victims = draw.sample(nodes, count)

    def wait():
        if name == "wal":
            nodes.until("the refusals", lambda: all(node.has_ended() for node in victims), may_end=True)
            assert all("is lost or empty" in node.log() for node in victims)
        else:
            scenarios.let_cleanups_run(items)

    stage.hide_for_one_start(items, name, victims, wait)
    return stage.check_all_is_back(items)


def every_file_has_a_kind(items, draw):
    for node in items.nodes:
        assert not files.without_kind(node.data), f"add a kind for {files.without_kind(node.data)}"


NAMED = {"every file has a kind": every_file_has_a_kind, **scenarios.SCENARIOS}


def all_cases():
    yield from NAMED
    for kind, harm, count, moment in itertools.product(KIND, HARMS, (1, 2, 3), MOMENTS):
        # The lock is an empty file.
        if kind != "lock" or harm == REMOVE:
            yield f"{kind} {harm}, {count}, {moment}"
    for name, count in itertools.product(DIRECTORIES, (1, 2, 3)):
        yield f"{name} absent, {count}"


def run(name, items, draw):
    if name in NAMED:
        return NAMED[name](items, draw)
    what, count, *moment = name.split(", ")
    if what.endswith(" absent"):
        return hide_directory(items, draw, what.split()[0], int(count))
    harms = [(KIND[kind], harm) for kind, harm in (part.rsplit(" ", 1) for part in what.split(" + "))]
    return damage_files(items, draw, harms, int(count), *moment)


def main():
    arguments = argparse.ArgumentParser()
    arguments.add_argument("binary")
    arguments.add_argument("directory", type=pathlib.Path)
    arguments.add_argument("addresses", nargs=9)
    arguments.add_argument("--all", action="store_true", help="run all cases")
    arguments.add_argument("--only", help="run the cases whose name matches this regular expression")
    arguments.add_argument("--seed", default="0", help="chooses the nodes and the offsets")
    arguments.add_argument("--timeout", type=int, default=180, help="the limit of each wait, in seconds")
    options = arguments.parse_args()
    assert all(any(f"{kind} " in name for name in COVERING) for kind in KIND), "COVERING lacks a kind"
    chosen = [*NAMED, *COVERING]
    if options.all or options.only:
        chosen = [name for name in dict.fromkeys([*all_cases(), *COVERING]) if re.search(options.only or "", name)]
    options.directory.mkdir(parents=True, exist_ok=True)
    nodes = Nodes(options.binary, options.directory, options.addresses, options.timeout)
    saved, failures = options.directory / "saved", []
    with contextlib.ExitStack() as ending:
        ending.callback(shutil.rmtree, saved, ignore_errors=True)
        ending.callback(nodes.kill)
        built = stage.build(nodes)
        nodes.save(saved)
        for name in chosen:
            began = time.monotonic()
            nodes.load(saved)
            try:
                word, note = "ok  ", run(name, built.copy(), random.Random(f"{options.seed} {name}"))
            except (AssertionError, Failed, OSError):
                word, note = "FAIL", traceback.format_exc(limit=-2)
                failures.append(name)
                nodes.keep_logs(options.directory / re.sub(r"\W+", "-", name))
            nodes.kill()
            print(f"{word} {name} ({time.monotonic() - began:.1f} s) {note or ''}", flush=True)
    nodes.clear_data()
    print(f"{len(chosen) - len(failures)} of {len(chosen)} cases passed; failed: {failures}")
    sys.exit(1 if failures or not chosen else 0)


if __name__ == "__main__":
    main()
