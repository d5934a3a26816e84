"""Fills inputs with values, and finds values in inputs and replies."""

import datetime
import time

PAGE_TOKENS = {"NextToken", "nextToken", "Marker", "ContinuationToken"}
_MISSING = object()


class Filler:
    def __init__(self, table, own, of_scene):
        self.table, self.own, self.of_scene = table, own, of_scene

    def structure(self, owner, members, given, outer=()):
        """`given`, with a value for each other member that the table does not reject."""
        filled = {}
        for member, shape in members.items():
            row = self.table.rows[owner, member]
            inner = self.table.inside(owner, member, shape)
            if member in given:
                value = given[member]
            elif row.kind == "rejected":
                value = row.accepted[0] if row.accepted else None
            elif member in PAGE_TOKENS or inner and inner[0] in (*outer, owner):
                value = None
            else:
                value = self.value(owner, member, shape)
            if inner and row.kind == "effect":
                value = _each(value, shape, inner, lambda one: self.structure(*inner, one, (*outer, owner)))
            filled[member] = value
        return filled

    def value(self, owner, member, shape):
        for values, name in ((self.own, f"{owner}.{member}"), (self.own, member)):
            if name in values:
                return values[name]
        known = self.of_scene.get(member, _MISSING)
        if known is not _MISSING and _fits(known, shape):
            return known
        row, inner = self.table.rows.get((owner, member)), self.table.inside(owner, member, shape)
        if inner and shape.type_name == "map" and inner[0] != _innermost(shape).name and row and row.kind == "effect":
            return {}
        return self._made_up(shape, is_filled_later=bool(row) and row.kind == "effect")

    def rejected_values(self, owner, member, shape):
        """Values of a member that the table does not accept."""
        accepted = self.table.rows[owner, member].accepted
        if f"{owner}.{member}" in self.own or member in self.own:
            values = [self.value(owner, member, shape)]
        elif shape.type_name == "list" and getattr(shape.member, "enum", None):
            values = [[value] for value in shape.member.enum]
        elif shape.type_name == "boolean":
            values = [True, False]
        else:
            values = getattr(shape, "enum", None) or [self.value(owner, member, shape)]
        return [value for value in values if value not in accepted]

    def _made_up(self, shape, is_filled_later=False):
        least = shape.metadata.get("min", 0)
        match shape.type_name:
            case "structure" if is_filled_later:
                return {}
            case "structure":
                names = shape.required_members or list(shape.members)[:1]
                return {name: self.value(shape.name, name, shape.members[name]) for name in names}
            case "list":
                return [self._made_up(shape.member, is_filled_later)]
            case "map":
                return {self._made_up(shape.key): self._made_up(shape.value, is_filled_later)}
            case "string":
                return shape.enum[0] if shape.enum else "text".ljust(least, "t")[: shape.metadata.get("max")]
            case "boolean":
                return True
            case "blob":
                return b"bytes".ljust(least, b"s")
            case "timestamp":
                return int(time.time())
        return max(least, 1)


def _fits(value, shape):
    """Operations of one service may use a name for members of different types."""
    kinds = {"structure": dict, "map": dict, "list": list, "string": str}
    if shape.type_name in kinds:
        return isinstance(value, kinds[shape.type_name])
    return not isinstance(value, (dict, list))


def _each(value, shape, inner, change):
    """Applies `change` to each structure, or map of attributes, in a member's value."""
    if value is None:
        return None
    if shape.type_name == "list":
        return [_each(item, shape.member, inner, change) for item in value]
    if shape.type_name == "map" and inner[0] == _innermost(shape).name:
        return {key: _each(item, shape.value, inner, change) for key, item in value.items()}
    return change(value)


def _innermost(shape):
    while shape.type_name in ("list", "map"):
        shape = shape.member if shape.type_name == "list" else shape.value
    return shape


def without_none(value):
    """A copy without the members that are `None`."""
    if isinstance(value, dict):
        return {name: without_none(inner) for name, inner in value.items() if inner is not None}
    return [without_none(item) for item in value] if isinstance(value, list) else value


def structures(table, owner, members, value):
    """Each structure of an input that the table describes: its owner, its members and its value."""
    found = [(owner, members, value)]
    for member, given in value.items():
        assert member in members, f"{owner} has no member {member}"
        inner = table.inside(owner, member, members[member])
        if inner and table.rows[owner, member].kind == "effect":
            _each(given, members[member], inner, lambda one: found.extend(structures(table, *inner, one)))
    return found


def shows(document, name, given):
    """Whether a reply has a member of that name, at any depth, whose value includes the given one."""
    if isinstance(document, dict):
        here = name in document and _includes(document[name], given)
        return here or any(shows(inner, name, given) for inner in document.values())
    return isinstance(document, list) and any(shows(item, name, given) for item in document)


def _includes(shown, given):
    if isinstance(given, dict):
        return isinstance(shown, dict) and all(_includes(shown.get(name), inner) for name, inner in given.items())
    if isinstance(given, list):
        return isinstance(shown, list) and all(any(_includes(one, item) for one in shown) for item in given)
    return (shown.timestamp() if isinstance(shown, datetime.datetime) else shown) == given
