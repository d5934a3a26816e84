"""Small faults in different places that once ended a cluster or a shard, although every record had a good copy."""

import contextlib

from storage.damage import stage
from storage.damage.files import FLIP, KIND, REMOVE, damage, flip_item, linked
from storage.damage.items import GROUPS, QUEUE, STREAM
from storage.damage.nodes import Failed


def repaired_bits_in_the_log(items, draw):
    """A bit rots on each running node, in blocks that the log still has. The scrubber repairs them."""
    nodes = items.nodes
    items = stage.with_linked_blocks(nodes, messages=0)
    for node, record in zip(nodes, items.of(STREAM)[1:]):
        flip_item(items, linked(2)(node.data), record)
    nodes.until("the repairs", lambda: all(node.metric("payloads_repaired_total") for node in nodes))
    return stage.check_all_is_back(items)


def bits_in_deleted_messages(items, draw):
    nodes = items.nodes
    nodes.restart()
    nodes.until("the messages", lambda: items.read(QUEUE) == set(items.of(QUEUE)))
    stage.await_replicated(nodes)
    nodes.kill()
    for node, message in zip(nodes, sorted(item for item in items.only_in_log if item.group == QUEUE)):
        flip_item(items, KIND["old segment"].find(node.data), message)
    return stage.check_all_is_back(items)


def let_cleanups_run(items):
    """Asks for each group, which opens its replicas. Cleanups run twice a second, so they pass before the scrubber."""
    nodes = items.nodes
    nodes.until("the admin ports", lambda: all(node.get("/metrics") is not None for node in nodes))
    for group in GROUPS:
        with contextlib.suppress(Failed):
            items.ask_for(group)
    # A node without a catalog runs neither.
    if all(node.is_ready() for node in nodes):
        nodes.await_scrub(3)


def payload_directory_absent_once(items, draw):
    stage.hide_for_one_start(items, "payloads", items.nodes, lambda: let_cleanups_run(items))
    return stage.check_all_is_back(items)


def each_node_lacks_another_payload_file(items, draw):
    """A payload file stands for 64 MiB of records, so this scenario has data of its own."""
    items = stage.begin(items.nodes)
    # A queue has no log before its first message.
    items.write(QUEUE)
    find = KIND["shard payloads"].find
    while any(len(find(node.data)) < 3 for node in items.nodes):
        assert len(items.written) < 400, "the shard starts no third file"
        items.write(STREAM, 1, stage.RECORD_BYTES)
    stage.write_block_run(items)
    stage.await_replicated(items.nodes)
    items.nodes.kill()
    for turn, node in enumerate(items.nodes):
        damage(find(node.data)[turn], REMOVE)
    return stage.check_all_is_back(items)


def bits_in_two_checkpoints_and_a_block(items, draw):
    first, second, third = items.nodes
    for node, share in ((first, 3), (second, 2)):
        (path,) = KIND["shard checkpoint"].find(node.data)
        damage(path, FLIP, path.stat().st_size // share)
    flip_item(items, KIND["linked segment"].find(third.data), items.of(STREAM)[2])
    return stage.check_all_is_back(items)


SCENARIOS = {
    f"scenario: {scenario.__name__}": scenario
    for scenario in (
        repaired_bits_in_the_log,
        bits_in_deleted_messages,
        payload_directory_absent_once,
        each_node_lacks_another_payload_file,
        bits_in_two_checkpoints_and_a_block,
    )
}
