"""Makes the calls of a service, and compares the replies with its table."""

import re

from all_services.operations import rules
from all_services.settings.inputs import full
from all_services.settings.table import squeezed
from all_services.settings.values import PAGE_TOKENS, Filler, shows, structures, without_none
from support.wait import until

# A value that breaks the model's rules says nothing about the member.
_AGAINST_THE_MODEL = re.compile("failed to satisfy constraint|validation errors? detected")


class Trial:
    def __init__(self, admin, inputs_class, table):
        self.admin, self.inputs_class, self.table = admin, inputs_class, table
        # Members that a call has had, and rejected ones whose rejection was seen.
        self.sent, self.rejected = set(), set()
        self.inputs = self.of_reads = None

    def run(self, operation):
        # Reads change nothing, so they share one scene.
        is_shared = rules.is_read(f":{operation}") and not hasattr(self.inputs_class, operation)
        if is_shared and self.of_reads:
            self.inputs = self.of_reads
        else:
            self.inputs = self.inputs_class(self.inputs_class.scene_class(self.admin.new_account(), operation))
        if is_shared:
            self.of_reads = self.inputs
        calls, reply = getattr(self.inputs, operation, lambda: (call for call in [full()]))(), None
        while True:
            try:
                call = calls.send(reply)
            except StopIteration:
                break
            reply = self.make(operation, call)
        for token in PAGE_TOKENS & self.table.members(operation).keys():
            if (operation, token) not in self.sent and self.table.rows[operation, token].kind == "effect":
                reply = self.send(operation, self.inputs.scene.input(operation) | {token: "wrong"})
                assert 400 <= reply.status < 500, f"a wrong {token} gets {reply}"
                self.sent.add((operation, token))

    def untried(self):
        for key, row in self.table.rows.items():
            if row.kind == "rejected" and key not in self.rejected:
                yield f"a place for the rejected {'.'.join(key)}"
            if (row.kind != "rejected" or row.accepted) and key not in self.sent:
                yield ".".join(key)

    def make(self, operation, call):
        scene, members = self.inputs.scene, self.table.members(operation)
        filler = Filler(self.table, self.inputs.values(), scene.values)
        given = scene.input(operation) | call.members
        # The messages of Flink runners have no model.
        if not members:
            reply = self.send(operation, given)
            assert reply.code == call.error, f"{reply}, not {call.error or 'a success'}"
            return reply.document
        given = without_none(filler.structure(operation, members, given) if call.is_filled else given)
        parts = structures(self.table, operation, members, given)
        for part in parts:
            self.try_rejected(operation, given, filler, *part)
        reply = self.send(operation, given)
        assert reply.code == call.error, f"{reply}, not {call.error or 'a success'}, for {str(given)[:3000]}"
        for owner, _, value in parts:
            for member in value:
                row = self.table.rows[owner, member]
                if row.kind != "stored" or not call.error:
                    self.sent.add((owner, member))
                if row.kind == "rejected" and not call.error:
                    assert value[member] in row.accepted, f"{owner}.{member} is accepted as {value[member]!r}"
                if row.kind == "stored" and row.shown_as not in (False, "") and not call.error:
                    self.read_back(call, given, row.shown_as or member, value[member])
        return reply.document

    def try_rejected(self, operation, given, filler, owner, members, value):
        """Sets each rejected member of `value`, which is a part of `given`, for one call."""
        for member, shape in members.items():
            row = self.table.rows[owner, member]
            if row.kind != "rejected" or (owner, member) in self.rejected:
                continue
            before, values = value.get(member), filler.rejected_values(owner, member, shape)
            assert values and None not in values, f"{owner}.{member} needs a value that is rejected"
            for value[member] in values:
                reply = self.send(operation, given)
                what = f"{owner}.{member} = {value[member]!r} gets {str(reply)[:600]}"
                assert reply.code == row.error, f"{what}, not {row.error}"
                assert not _AGAINST_THE_MODEL.search(reply.message), f"{what}: it needs a valid value"
                names = [row.says] if row.says else [member, shape.serialization.get("name", member)]
                assert any(squeezed(name) in squeezed(reply.message) for name in names), f"{what}, which does not name it"
            if before is None:
                del value[member]
            else:
                value[member] = before
            self.rejected.add((owner, member))

    def read_back(self, call, given, name, value):
        reads = call.reads or [(read, self.names(read, given)) for read in self.table.operations if rules.is_read(f":{read}")]

        def is_shown():
            replies = (self.send(read, without_none(self.inputs.scene.input(read) | members)) for read, members in reads)
            return any(shows(reply.document, name, value) for reply in replies)

        until(f"a read that shows {name} as {value!r}", is_shown, seconds=30)

    def names(self, read, given):
        """The members of a call that name the same resource in a read."""
        names = self.inputs.scene.input(read)
        return {member: given[member] for member in names if isinstance(given.get(member), str)}

    def send(self, operation, members):
        is_of_cluster = f"{self.table.service}:{operation}" in rules.FOR_CLUSTER_ROOT
        return self.inputs.call(self.admin if is_of_cluster else self.inputs.scene.owner, operation, members)
