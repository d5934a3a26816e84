#!/usr/bin/env python3
"""Stored code: function_code.py STEP URL [URL ...]. The test restarts the nodes after the step `store`."""

import random
import sys
import time

import urllib3

from cluster import equal, rejected
from function_control import Account, F, invalid, returning
from functions import archive
from identities import root

step, *endpoints = sys.argv[1:]
a = Account(root(endpoints))
code = archive({"data": random.Random(1).randbytes(5_000_000)})

if step == "store":
    a.create(code, Publish=True)
    a.api.update_function_code(**F, ZipFile=returning(2))
    sys.exit()

if step == "sweep":
    replaced, end = a.api.get_function(**F)["Code"]["Location"], time.monotonic() + 400
    largest = archive({"data": random.randbytes((50 << 20) - 30_000)})
    a.api.update_function_code(**F, ZipFile=largest)
    rejected("RequestTooLargeException", a.api.update_function_code, status=413, **F, ZipFile=bytes((50 << 20) + 1))
    assert "entries" in invalid(a.api.update_function_code, **F, ZipFile=archive({str(n): b"" for n in range(100_001)}))
    while urllib3.request("GET", replaced, timeout=60).status != 403:
        assert time.monotonic() < end, "replaced code is still there"
        time.sleep(1)
    assert a.code() == largest
else:
    equal(a.code(), returning(2))
assert a.code(Qualifier="1") == code
