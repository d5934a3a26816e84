"""The table of what AWS answers, read from the files of api/testdata/conformance.

A file holds cases with an empty line between them:

    SendMessage.MessageBody: a character that no message may have
    aws: recorded, suite send_message_invalid_body_character_rejected
    > SendMessage {"QueueUrl": "$queue", "MessageBody": "a\\u0000"}
    ! InvalidMessageContents Invalid binary character ...

The first line names the operation and the member that the case is about. `aws:` says how the answers are known:
`recorded`, with a record that the directory's README names and the place in it; `reference`, which is AWS's documentation; or
`inferred`, with the reason.
Then come calls, each with its answer: `<` and members of the reply, or `!` and an error with its text.

- A call may be for one protocol only: `json>`, `query>`.
- Where we answer something else than AWS, its answer stands before ours, as `aws<` or `aws!`, and `why:` gives the reason.
- In a reply, `null` means that there is no such member, `"*"` any value, and `"=> handle"` keeps the value as `$handle`.
  Texts that are JSON objects are compared as such, and URLs without their host.
  The text of an error may be `*`, too.
- `$queue`, `$other` and `$dead` are new queues, `$fifo` and `$fifo_dead` FIFO ones, each with `.name` and `.arn`; `$new` is a
  name that no queue has. At the end of a text, `\\s` is a space.
"""

import json
import re
from dataclasses import dataclass, field
from pathlib import Path

DIRECTORY = Path(__file__).resolve().parents[5] / "api/testdata/conformance"
_CALL = re.compile(r"(json|query)?> (\w+) (\{.*\})$")
_KNOWN = re.compile(r"recorded, (suite|localstack|understudy|fanferro|reports:) \S|reference$|inferred: .")


@dataclass
class Step:
    """A call and its answer: the members of a reply as JSON text, or an error."""

    protocol: str | None
    operation: str
    arguments: str
    reply: str | None = None
    error: tuple | None = None


@dataclass
class Case:
    """Some calls that belong together."""

    place: str
    title: str
    steps: list = field(default_factory=list)


def cases():
    """All of them, in the files' order."""
    return [case for path in sorted(DIRECTORY.glob("*.txt")) for case in _of_file(path)]


def _of_file(path):
    case = None
    for number, line in enumerate(path.read_text().splitlines(), 1):
        place = f"{path.name}:{number}"
        if line.startswith("#"):
            continue
        if not line:
            if case:
                yield _finished(case)
            case = None
        elif case is None:
            case = Case(place, line)
            assert re.match(r"\w+(\.\w+)?: .", line), f"{place}: no title"
        else:
            _read(line, case, place)
    if case:
        yield _finished(case)


def _read(line, case, place):
    call = _CALL.match(line)
    kind, _, rest = line.partition(" ")
    if call:
        case.steps.append(Step(*call.groups()))
        return
    if kind == "aws:":
        assert _KNOWN.match(rest), f"{place}: how is that known?"
        case.known = rest
        return
    if kind == "why:":
        case.why = rest
        return
    assert case.steps, f"{place}: neither a call nor an answer"
    step = case.steps[-1]
    if kind in ("aws<", "aws!"):
        case.differs = True
    elif kind == "<":
        step.reply = rest
    elif kind == "!":
        shape, _, text = rest.partition(" ")
        step.error = (shape, text.removesuffix("\\s") + " " * text.endswith("\\s"))
    else:
        raise AssertionError(f"{place}: neither a call nor an answer")


def _finished(case):
    assert hasattr(case, "known"), f"{case.place}: nothing says how the answers are known"
    assert hasattr(case, "differs") == hasattr(case, "why"), f"{case.place}: a difference needs a reason"
    for step in case.steps:
        assert (step.reply is None) != (step.error is None), f"{case.place}: {step.operation} needs one answer"
    return case


def members(case):
    """What a case sends: pairs of operations and members, and the names of attributes."""
    for step in case.steps:
        arguments = json.loads(step.arguments)
        for member, value in arguments.items():
            yield step.operation, member
            if member in ("Attributes", "AttributeNames", "MessageSystemAttributeNames"):
                yield from (("attribute", name) for name in value)
