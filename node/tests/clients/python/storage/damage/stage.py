"""The data that the cases start from, and what must be true after each."""

import re
import shutil

from storage.damage.files import GROUP_IDS, KIND, flip_item
from storage.damage.items import CATALOG, GROUPS, QUEUE, STREAM, Items
from storage.damage.nodes import Failed

# A record of this size fills a block, so damage in different records is in different blocks.
RECORD_BYTES, MESSAGE_BYTES = 540_000, 250_000
# Only a checkpoint with 4 MiB of payloads writes a queue's payload file, or links segments.
CHECKPOINT_BYTES = 5_200_000
UNHEALTHY = ("raft_groups_quarantined", "raft_groups_leaderless", "payloads_unrepaired")
ACCEPT_LOSS = "millrace cluster accept-loss"
RECOVER_CATALOG = "millrace cluster unsafe-recover catalog"


def indexes(nodes, name, group):
    """An index of the group's replica on each node, or 0."""
    pattern = re.compile(rf'^millrace_raft_group_{name}_index{{group="{GROUP_IDS[group]}".*}} (\d+)$', re.M)
    found = (pattern.search(node.get("/metrics/groups") or "") for node in nodes)
    return [int(match[1]) if match else 0 for match in found]


def await_beyond(nodes, name, group, before=(0, 0, 0)):
    is_beyond = lambda: all(now > then for now, then in zip(indexes(nodes, name, group), before))
    nodes.until(f"the {name} index of the {group} to rise", is_beyond)


def is_replicated(nodes):
    ends = (indexes(nodes, "last", group) for group in GROUPS)
    return all(0 < min(end) == max(end) for end in ends)


def await_replicated(nodes):
    """Two nodes acknowledge a write. This waits until the third has it, too."""
    nodes.until("equal logs", lambda: is_replicated(nodes))


def write_block_run(items):
    """Writes records until a checkpoint has linked them."""
    before = indexes(items.nodes, "checkpointed", STREAM)
    items.write(STREAM, CHECKPOINT_BYTES // RECORD_BYTES + 1, RECORD_BYTES)
    await_beyond(items.nodes, "checkpointed", STREAM, before)


def begin(nodes):
    """A new cluster with the queue and the stream."""
    nodes.clear_data()
    nodes.restart(checkpoint_bytes=CHECKPOINT_BYTES)
    items = Items(nodes)
    nodes.until("the queue and the stream", items.try_create)
    # A replica links only segments that were written after it had applied a record.
    items.write(STREAM)
    is_applied = lambda: indexes(nodes, "applied", STREAM) == [max(indexes(nodes, "last", STREAM))] * 3
    nodes.until("the first record", is_applied)
    return items


def with_linked_blocks(nodes, messages):
    """A replica that lags checkpoints too little to link it or to write a payload file. This starts over then."""
    for _ in range(10):
        items = begin(nodes)
        if items.write(QUEUE, messages, MESSAGE_BYTES):
            await_beyond(nodes, "checkpointed", QUEUE)
        write_block_run(items)
        kinds = ["claim"] + ["queue payloads"] * (messages > 0)
        if all(KIND[kind].find(node.data) for kind in kinds for node in nodes):
            return items
    raise AssertionError(f"a node has no {' or no '.join(kinds)}")


def build(nodes):
    """Leaves items in every kind of place, and kills the nodes."""
    items = with_linked_blocks(nodes, CHECKPOINT_BYTES // MESSAGE_BYTES + 1)
    items.write(CATALOG, 24)

    # These items leave the log, so each group needs its checkpoint.
    nodes.restart(checkpoint_bytes=4096)
    for group in GROUPS:
        await_beyond(nodes, "first", group, (10, 10, 10) if group != STREAM else (5, 5, 5))
    nodes.until("the segments to leave the log", lambda: all(KIND["linked segment"].find(n.data) for n in nodes))

    nodes.restart(checkpoint_bytes=CHECKPOINT_BYTES)
    for node, message in zip(nodes, items.of(QUEUE)):
        flip_item(items, KIND["queue payloads"].find(node.data), message)
    logged = items.write(QUEUE, 3, 100) + items.write(CATALOG, 3)
    write_block_run(items)
    logged += items.write(STREAM, 6, RECORD_BYTES)
    logged += [items.write(group, 1, 100 * (group != CATALOG))[0] for group in GROUPS for _ in range(3)]
    items.only_in_log = set(logged)
    nodes.until("the patches", lambda: all(KIND["patch"].find(node.data) for node in nodes))
    await_whole(nodes)
    # A log completes its outlines within a second, which is the scrubber's pause.
    nodes.await_scrub(3)
    nodes.kill()
    return items


def check_whole(nodes, *only):
    """Each replica is open and equal to the others, and the scrubber has found nothing that is still damaged."""
    for node in nodes:
        if not node.is_ready() or not node.metric("scrub_passes_total") or node.metric(*UNHEALTHY) != 0:
            raise Failed(f"node {node.number} is not whole: { {name: node.metric(name) for name in UNHEALTHY} }")
    if not is_replicated(nodes):
        raise Failed("a replica is missing or behind")
    is_equal, said = nodes.command("cluster", "verify", *only)
    if not is_equal:
        raise Failed(said)
    return True


def await_whole(nodes):
    nodes.until("whole replicas", lambda: check_whole(nodes))


class NeedsBackup(Exception):
    """No node has anything of the catalog, and the command says so."""


class Operator:
    """Runs the command that an error names, at most once for each group."""

    def __init__(self, nodes, may_lose):
        self.nodes, self.helped = nodes, []
        self.may_lose_catalog = any(item.group == CATALOG for item in may_lose)

    def act(self):
        nodes, catalog = self.nodes, GROUP_IDS[CATALOG]
        if self.may_lose_catalog and catalog not in self.helped and all(RECOVER_CATALOG in n.log() for n in nodes):
            self.recover_catalog()
            self.helped.append(catalog)
        # The command lists the damage that is known, and a pass of the scrubber finds all of it.
        elif all(node.metric("scrub_passes_total") for node in nodes) and ACCEPT_LOSS in nodes.command("status")[1]:
            named = re.findall(rf"{ACCEPT_LOSS} g?(\d+)", "".join(node.log() for node in nodes))
            for group in sorted(set(map(int, named)) - set(self.helped)):
                is_done, said = nodes.command("cluster", "accept-loss", group, "--yes")
                print("    ", said.strip().replace("\n", "\n     "), flush=True)
                self.helped += [group] * is_done

    def recover_catalog(self):
        """The procedure of the command's help: the node with the most complete log survives."""
        self.nodes.kill()
        recover = lambda node, flag: self.nodes.command(*RECOVER_CATALOG.split()[1:], "--data-dir", node.data, flag)

        def end(node):
            said = recover(node, "--dry-run")[1]
            found = re.search(r"entry (\d+) of term (\d+)", said)
            assert found, said
            return int(found[2]), int(found[1])

        is_done, said = recover(max(self.nodes, key=end), "--yes")
        if not is_done and "restore a backup" in said:
            raise NeedsBackup(said)
        assert is_done, said
        self.nodes.start()


def check_all_is_back(items, may_lose=frozenset()):
    """Restarts all nodes. Every item outside `may_lose` must be read, and no command is run unless it has some."""
    nodes, operator, last = items.nodes, Operator(items.nodes, may_lose), {}
    nodes.kill()
    nodes.start()

    def is_back():
        if may_lose:
            operator.act()
        if not all(node.is_ready() for node in nodes):
            raise Failed("a node is not ready")
        if may_lose >= set(items.written):
            items.try_create()
        # A write opens its group, and shows that the group goes on.
        for group in GROUPS:
            last[group] = last.get(group) or items.try_write(items.next(group))
        if GROUP_IDS[CATALOG] in operator.helped:
            # After a recovery of the catalog, unused queues stay closed until `unsafe-recover all --empty`.
            check_whole(nodes, QUEUE)
        else:
            check_whole(nodes)
        missing = {item for group in GROUPS for item in set(items.of(group)) - items.read(group)}
        if missing - may_lose:
            raise Failed(f"{len(missing - may_lose)} items with a good copy are missing: {sorted(missing - may_lose)}")
        return [missing]

    try:
        (lost,) = nodes.until("all items", is_back)
    except NeedsBackup as error:
        assert may_lose >= set(items.written), error
        return "nothing is left of the catalog"
    assert operator.helped or not lost, f"{sorted(lost)} were lost without a word"
    return f"groups {operator.helped} needed a command; lost: {sorted(lost)}" if operator.helped else ""


def hide_for_one_start(items, name, victims, wait):
    """A directory is absent while the nodes run until `wait` returns, as if it had not been mounted."""
    nodes = items.nodes
    for node in victims:
        assert any(path.is_file() for path in (node.data / name).rglob("*")), f"{name} has no file"
        (node.data / name).rename(node.data.with_suffix(".hidden"))
    try:
        nodes.start()
        wait()
    finally:
        nodes.kill()
        for node in victims:
            shutil.rmtree(node.data / name, ignore_errors=True)
            node.data.with_suffix(".hidden").rename(node.data / name)
