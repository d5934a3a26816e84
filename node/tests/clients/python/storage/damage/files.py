"""The kinds of files in a data directory, what each one holds, and how it is damaged."""

import collections
import os
import struct

from storage.damage.items import CATALOG, QUEUE, STREAM

FLIP, CUT, REMOVE = HARMS = ("flip", "cut", "remove")
# The queue is created before the stream.
GROUP_IDS = {CATALOG: 0, QUEUE: 1, STREAM: 2}
# `find` lists a node's files of the kind. `holds` gives the items that need a file's contents from an offset on.
Kind = collections.namedtuple("Kind", "name find holds")


def matching(*patterns):
    return lambda data: sorted(path for pattern in patterns for path in data.glob(pattern) if path.is_file())


def segments(data):
    """The log's files in their order, and the position of the active one."""

    def numbers(path):
        with path.open("rb") as file:
            head = file.read(4096 + 16)
        # The sequence of the segment, and the number of its first batch.
        return struct.unpack_from("<Q", head, 24)[0], struct.unpack_from("<Q", head, 4096 + 8)[0]

    found = sorted((*numbers(path), path) for path in data.glob("wal/*.wal"))
    # A recycled file still has the batches of an older segment.
    active = max(range(len(found)), key=lambda at: found[at][1])
    return [path for _, _, path in found], active


def of_log(choose, suffix=".wal"):
    def find(data):
        paths, active = segments(data)
        return [path.with_suffix(suffix) for path in choose(paths, active) if path.with_suffix(suffix).exists()]

    return find


def old(paths, active):
    return paths[:active][::-1]


def newest(paths, active):
    return paths[active : active + 1]


def prepared(paths, active):
    return paths[active + 1 :]


def linked(links):
    """The segments that a shard keeps, with this number of names."""
    is_wanted = lambda path: path.name.isdigit() and path.stat().st_nlink == links
    return lambda data: [path for path in matching("segments/*")(data) if is_wanted(path)]


def nothing(items, data, start):
    return set()


def contents(items, data, start):
    """The stream's first record is small, so it shares a block with the second."""
    found, (first, second, *_) = set(items.within(data, start)), items.of(STREAM)
    return found | {first} if second in found else found


def log_contents(items, data, start):
    """The catalog ends before its first lost entry."""
    found = contents(items, data, start)
    first = min((item.number for item in found if item.group == CATALOG), default=len(items.written))
    return found | {item for item in items.of(CATALOG) if item.number >= first}


def chunks(items, data, start):
    """A chunk of messages is lost with the list at its end. It ends with the message that fills 4 MiB."""
    messages = sorted(items.within(data))
    length = -(-(4 << 20) // messages[0].size)
    intact = len(messages) - len(items.within(data, start))
    return set(messages[intact // length * length :])


def checkpointed(group):
    return lambda items, data, start: set(items.of(group)) - items.only_in_log


def everything(items, data, start):
    return set(items.written)


KINDS = [
    Kind("old segment", of_log(old), log_contents),
    Kind("active segment", of_log(newest), log_contents),
    Kind("prepared segment", of_log(prepared), nothing),
    Kind("spare segment", matching("wal/*.spare"), nothing),
    Kind("old outline", of_log(old, ".outline"), nothing),
    Kind("active outline", of_log(lambda paths, active: paths[active:], ".outline"), nothing),
    Kind("wal.id", matching("wal/wal.id"), nothing),
    Kind("manifest", matching("wal/wal.manifest"), nothing),
    Kind("owner", matching("wal/owner", "wal/owner.copy"), nothing),
    Kind("lock", matching("wal/LOCK"), nothing),
    Kind("queue checkpoint", matching(f"checkpoints/{GROUP_IDS[QUEUE]}-*.rows"), checkpointed(QUEUE)),
    Kind("shard checkpoint", matching(f"checkpoints/{GROUP_IDS[STREAM]}-*.rows"), checkpointed(STREAM)),
    Kind("catalog checkpoint", matching(f"checkpoints/{GROUP_IDS[CATALOG]}-*.rows"), everything),
    Kind("queue payloads", matching(f"payloads/{GROUP_IDS[QUEUE]}/*"), chunks),
    Kind("shard payloads", matching(f"payloads/{GROUP_IDS[STREAM]}/*"), checkpointed(STREAM)),
    Kind("patch", matching("payloads/*/patches/*"), nothing),
    Kind("linked segment", linked(1), contents),
    Kind("claim", matching("segments/*.claim"), nothing),
    Kind("second claim", matching("payloads/claims/*"), nothing),
    Kind("node.json", matching("node.json", "node.json.copy"), nothing),
    Kind("scrubber position", matching("scrub"), nothing),
    Kind("journal", matching("journal/*/db", "journal/*/conf", "journal/*/snap.*"), nothing),
]
KIND = {kind.name: kind for kind in KINDS}


def without_kind(data):
    """The files that no case damages. A segment that is still in the log is damaged under the log's name."""
    known = {path for kind in KINDS for path in kind.find(data)} | set(linked(2)(data))
    return [path for path in matching("**/*")(data) if path not in known]


def place(items, data, turn, random):
    """An offset in the used part of a file. The turns 0, 1 and 2 get different items, or different thirds."""
    own = [(at, item) for item, at in items.within(data).items() if item.number % 3 == turn]
    if own:
        at, item = random.choice(sorted(own))
        return at + random.randrange(len(item.text()))
    used = len(data.rstrip(b"\0")) or len(data)
    return random.randrange(turn * used // 3, (turn + 1) * used // 3)


def damage(path, harm, at=0):
    """Changes the file in place, so that its other names and open descriptors see the damage. Proves the change."""
    with path.open("r+b", buffering=0) as file:
        descriptor = file.fileno()
        if harm == FLIP:
            (byte,) = os.pread(descriptor, 1, at)
            os.pwrite(descriptor, bytes([byte ^ 1 << at % 8]), at)
            assert os.pread(descriptor, 1, at) != bytes([byte]), f"{path} is unchanged"
        elif harm == CUT:
            assert at < os.fstat(descriptor).st_size, f"{path} is unchanged"
            file.truncate(at)
        else:
            path.unlink()
    print(f"     {harm} {path.relative_to(path.parents[depth(path)])}" + f" at {at}" * (harm != REMOVE), flush=True)


def depth(path):
    return next(n for n, parent in enumerate(path.parents) if parent.name.startswith("node-")) + 1


def flip_item(items, paths, item):
    """Flips a bit in the middle of an item, in the first of these files that has it."""
    for path in paths:
        if (at := items.within(path.read_bytes()).get(item)) is not None:
            return damage(path, FLIP, at + len(item.text()) // 2)
    raise AssertionError(f"{item} is in none of {paths}")
