"""Writes the page of settings from the tables."""

import json

from all_services.settings.table import REPOSITORY

PATH = REPOSITORY / "deploy/docs/settings.md"
_HEAD = """# Settings

Each member of each served operation is one of three:

- **It has its effect**, as on AWS. This holds for every member that is not listed here.
- **It is stored and shown**, because it is already true here or only a hint.
- **It is rejected**, because Millrace would not do what it promises. The error names the member.

So a harmless setting does not fail a deployment, and a promise of safety or delivery is never
accepted silently. Each service's README lists its operations and its limits.

This page is generated from the files `api/services/*/settings.toml`. A test calls every operation
with every member of botocore's model, and compares the replies with those tables
(`node/tests/clients/python/all_services/all_settings.py`).
"""


def text(tables):
    return "\n".join([_HEAD, *(_section(table) for table in sorted(tables, key=lambda table: table.title.lower()))])


def _section(table):
    effective = sum(row.kind == "effect" for row in table.rows.values())
    lines = [f"## {table.title}", "", f"{effective} of {len(table.rows)} members have their effect."]
    # Members that share a row of the table share one here.
    groups = {}
    for key, row in table.rows.items():
        if row.kind != "effect":
            groups.setdefault(id(row), (row, []))[1].append(key)
    if groups:
        lines += ["", "| Member | Of | Rule | Why |", "|---|---|---|---|"]
    for row, keys in groups.values():
        members, owners = (", ".join(f"`{name}`" for name in dict.fromkeys(names)) for names in reversed([*zip(*keys)]))
        lines.append(f"| {members} | {owners} | {_rule(row)} | {' '.join(row.why.split())} |")
    return "\n".join([*lines, ""])


def _rule(row):
    if row.shown_as == "":
        return "accepted; unlike AWS, Millrace does not show it"
    if row.kind == "stored":
        return "accepted; AWS does not show it" if row.shown_as is False else "stored and shown"
    accepted = ", ".join(f"`{value if value and isinstance(value, str) else json.dumps(value)}`" for value in row.accepted)
    return f"rejected, except {accepted}" if accepted else "rejected"
