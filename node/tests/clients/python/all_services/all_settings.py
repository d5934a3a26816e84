#!/usr/bin/env python3
"""Calls every served operation with every member of its input, and checks the table of settings.

    all_settings.py [--only SERVICE[:OPERATION]] URL [URL ...]
    all_settings.py --missing SERVICE      prints the rows that the service's table lacks
    all_settings.py --write-page           writes deploy/docs/settings.md

The cluster needs `--auth enforce --sms-gateway http://127.0.0.1:1 --scaling-template workers=processes`, S3, and no
runners.

**The table** of a service is `api/services/SERVICE/settings.toml`. It has each member of botocore's model once. A
member's owner is its operation, or the shape of a nested structure. A map of attributes owns its keys, under the name
of its shape or as `Operation.Member`. What is stored or rejected includes everything inside it.

    title = "Lambda"
    error = "InvalidParameterValueException"      # of rejections
    passed_to = ["api/services/sqs"]              # if that code gets some members as they are, and acts on them

    [effect]
    CreateAlias = ["Description", "FunctionName", "FunctionVersion", "Name", "RoutingConfig"]
    "CreateTopic.Attributes" = ["DisplayName"]

    [[stored]]
    members = ["CreateFunction.Architectures", "UpdateFunctionCode.Architectures"]
    why = "A sentence for the page."
    shown_as = "Name"         # if reads have another name for it; `false` if AWS's replies have no place for it;
                              # "" if they have one that ours leave out, which the page then says

    [[rejected]]
    members = ["CreateFunction.PackageType"]
    why = "A sentence for the page."
    except = ["Zip"]          # values that are accepted, such as the default, "" or []
    error = "OtherException"  # if it differs from the table's
    says = "words"            # if the message does not name the member

**The inputs** are in `settings/SERVICE.py`: see `settings/inputs.py`, and `settings/sts.py` for an example.

**The checks.** Each operation that writes gets a new account with the resources of its scene.

- A member that has an effect is part of a call that succeeds, or that fails as announced. Hand-written code of the
  service names it. The tests of each service check what the effect is.
- A stored member is part of a call that succeeds. A read then shows the value.
- A rejected member is added to the first call that has a place for it, with each value of its enumeration. The reply
  is the table's error, and names the member.
"""

import argparse
import importlib
import pkgutil
import sys
import traceback

from all_services import settings
from all_services.settings import page
from all_services.settings.inputs import Inputs
from all_services.settings.table import Table
from all_services.settings.trial import Trial
from support.cluster import equal
from support.identities import root
from support.replies import API_SOURCES
from support.signer import Signer


def services():
    """The class of inputs for each service."""
    for module in pkgutil.iter_modules(settings.__path__):
        importlib.import_module(f"{settings.__name__}.{module.name}")
    return {inputs.scene_class.service: inputs for inputs in Inputs.__subclasses__()}


def try_service(admin, inputs, only):
    """Returns the number of failures."""
    table = Table(inputs)
    failures = table.faults()
    trial = Trial(admin, inputs, table)
    for operation in table.operations if not failures else ():
        try:
            if only in ("", operation):
                trial.run(operation)
        except Exception as error:
            failures.append(f"{operation}: {error if isinstance(error, AssertionError) else traceback.format_exc()}")
    if not (failures or only):
        failures = [f"no call has {name}" for name in trial.untried()]
    for failure in failures:
        print(f"FAIL {table.service} {failure}", flush=True)
    print(f"{table.service}: {len(table.operations)} operations, {len(table.rows)} members, {len(failures)} failures")
    return len(failures)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("endpoints", nargs="*")
    parser.add_argument("--only", default="")
    parser.add_argument("--missing")
    parser.add_argument("--write-page", action="store_true")
    options, known = parser.parse_args(), services()
    if options.missing:
        return print(Table(known[options.missing]).missing_rows())
    if options.write_page:
        page.PATH.write_text(page.text(map(Table, known.values())))
        return None
    keys = root(options.endpoints)
    admin = Signer(options.endpoints, keys.key, keys.secret)
    service, _, operation = options.only.partition(":")
    if service:
        return try_service(admin, known[service], operation) > 0
    failures = sum(try_service(admin, inputs, "") for inputs in known.values())
    tables = [Table(inputs) for inputs in known.values()]
    directories = {path.name for path in API_SOURCES.iterdir()} - {"admin"}
    equal({table.path.parent.name for table in tables}, directories, "services with a table")
    assert page.PATH.read_text() == page.text(tables), f"{page.PATH} is out of date: run with --write-page"
    return failures > 0


if __name__ == "__main__":
    sys.exit(main())
