"""A service's table of settings, beside the members that its model has."""

import json
import re
import tomllib
from dataclasses import dataclass, field

from support.replies import API_SOURCES

REPOSITORY = API_SOURCES.parents[1]
# Code that acts on the members of all services, such as tags and page tokens.
_SHARED = ("api/wire/src", "node/core/src/service", "node/shared")
# Replies have members of these names, but AWS ignores them in some requests.
_NO_SETTINGS = {("kinesis", "StreamId"), ("kinesis", "KeyId")}


@dataclass
class Row:
    """`kind` is `effect`, `stored` or `rejected`. `all_settings.py` explains the rest."""

    kind: str
    why: str = ""
    shown_as: str | bool | None = None
    accepted: list = field(default_factory=list)
    error: str = ""
    says: str = ""


def squeezed(text):
    """Makes `StreamARN`, `stream_arn` and `stream-arn` equal."""
    return re.sub(r"[_\- ]", "", text).lower()


class Table:
    def __init__(self, inputs):
        self.service, self.path = inputs.scene_class.service, inputs.table_path()
        self.model, self.operations = inputs.model(), inputs.operations()
        self._name_in_code = inputs.name_in_code
        written = tomllib.loads(self.path.read_text()) if self.path.exists() else {}
        self.title, self._passed_to = written.get("title"), written.get("passed_to", [])
        # By the pair of an owner and a member.
        self.rows, self._repeated = {}, []
        for owner, members in written.get("effect", {}).items():
            self._add([f"{owner}.{member}" for member in members], Row("effect"))
        for row in written.get("stored", ()):
            self._add(row.pop("members"), Row("stored", row.pop("why"), **row))
        for row in written.get("rejected", ()):
            row.setdefault("error", written.get("error"))
            self._add(row.pop("members"), Row("rejected", row.pop("why"), accepted=row.pop("except", []), **row))
        self._owners = {owner for owner, _ in self.rows}
        # The shape of each member that needs a row.
        self.shapes = {}
        for operation in self.operations:
            self._collect(operation, self.members(operation))

    def members(self, operation):
        shape = self.model.operation_model(operation).input_shape
        return dict(shape.members) if shape else {}

    def inside(self, owner, member, shape):
        """The owner and the members of the structure or the attributes in a member, or `None`."""
        keyed = next((name for name in (f"{owner}.{member}", shape.name) if name in self._owners), None)
        if shape.type_name == "map" and (keyed or shape.key.enum):
            keys = shape.key.enum or [key for of, key in self.rows if of == keyed]
            return keyed or shape.name, dict.fromkeys(keys, shape.value)
        while shape.type_name in ("list", "map"):
            shape = shape.member if shape.type_name == "list" else shape.value
        return (shape.name, dict(shape.members)) if shape.type_name == "structure" else None

    def faults(self):
        """What is wrong with the table, as far as the model and the source code tell."""
        faults = [f"the table lacks {owner}.{member}" for owner, member in self._missing()]
        faults += [f"no request has {owner}.{member}" for owner, member in self.rows.keys() - self.shapes.keys()]
        faults += [f"the table has {name} twice" for name in self._repeated]
        source, replied = self._source(), self._replied()
        for (owner, member), shape in self.shapes.items():
            row = self.rows.get((owner, member), Row("missing"))
            # Hand-written code may know a header by its name on the wire.
            names = (self._name_in_code(member), shape.serialization.get("name", member))
            if row.kind == "effect" and not any(squeezed(name) in source for name in names):
                faults.append(f"{owner}.{member} has no effect: no hand-written code names it")
            if row.shown_as is False and member in replied and (self.service, member) not in _NO_SETTINGS:
                faults.append(f"{owner}.{member} must be shown: a reply has a member of that name")
        return faults

    def missing_rows(self):
        by_owner = {}
        for owner, member in self._missing():
            by_owner.setdefault(json.dumps(owner) if "." in owner else owner, []).append(member)
        return "\n".join(f"{owner} = {json.dumps(sorted(members))}" for owner, members in sorted(by_owner.items()))

    def _add(self, names, row):
        for name in names:
            key = tuple(name.rsplit(".", 1))
            if self.rows.setdefault(key, row) is not row:
                self._repeated.append(name)

    def _collect(self, owner, members):
        for member, shape in members.items():
            if (owner, member) in self.shapes:
                continue
            self.shapes[owner, member] = shape
            inner = self.inside(owner, member, shape)
            if inner and self.rows.get((owner, member), Row("effect")).kind == "effect":
                self._collect(*inner)

    def _missing(self):
        return [key for key in self.shapes if key not in self.rows]

    def _source(self):
        directories = (self.path.parent, f"node/services/{self.path.parent.name}", *_SHARED, *self._passed_to)
        files = [file for directory in directories for file in (REPOSITORY / directory).rglob("*.rs")]
        code = (file.read_text().split("#[cfg(test)]\nmod tests {")[0] for file in files if file.name != "generated.rs")
        return squeezed(re.sub(r"(?m)^\s*//.*", "", "\n".join(code)))

    def _replied(self):
        """The names of all members of the served operations' replies."""
        names, seen = set(), set()
        shapes = [self.model.operation_model(operation).output_shape for operation in self.operations]
        while shapes:
            shape = shapes.pop()
            if shape and shape.name not in seen:
                seen.add(shape.name)
                members = getattr(shape, "members", {})
                names.update(members)
                shapes += [*members.values(), getattr(shape, "member", None), getattr(shape, "value", None)]
        return names
