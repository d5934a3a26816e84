#!/usr/bin/env python3
"""Stored code: lambda_/stored_code.py STEP URL [URL ...]. The test restarts the nodes after the step `store`."""

import random
import sys
import time

import urllib3

from lambda_.accounts import Account, F, invalid, returning
from lambda_.functions import archive
from support.cluster import equal, rejected
from support.identities import root

step, *endpoints = sys.argv[1:]
a = Account(root(endpoints))
code = archive({"data": random.Random(1).randbytes(5_000_000)})

if step == "store":
    a.create(code, Publish=True)
    a.api.update_function_code(**F, ZipFile=returning(2))
    sys.exit()

if step == "sweep":
    replaced, end = a.api.get_function(**F)["Code"]["Location"], time.monotonic() + 400
    layers = {name: a.api.publish_layer_version(LayerName=name, Content={"ZipFile": returning(3)}) for name in ("used", "unused")}
    a.create(FunctionName="g", Layers=[layers["used"]["LayerVersionArn"]], Publish=True)
    a.api.update_function_configuration(FunctionName="g", Layers=[])
    for name in layers:
        a.api.delete_layer_version(LayerName=name, VersionNumber=1)
    used, unused = (layer["Content"]["Location"] for layer in layers.values())
    largest = archive({"data": random.randbytes((50 << 20) - 30_000)})
    a.api.update_function_code(**F, ZipFile=largest)
    rejected("RequestTooLargeException", a.api.update_function_code, status=413, **F, ZipFile=bytes((50 << 20) + 1))
    assert "entries" in invalid(a.api.update_function_code, **F, ZipFile=archive({str(n): b"" for n in range(100_001)}))
    while any(urllib3.request("GET", url, timeout=60).status != 403 for url in (replaced, unused)):
        assert time.monotonic() < end, "replaced code is still there"
        time.sleep(1)
    assert a.code() == largest
    assert urllib3.request("GET", used, timeout=60).data == returning(3), "a published version lost its layer"
else:
    equal(a.code(), returning(2))
assert a.code(Qualifier="1") == code
