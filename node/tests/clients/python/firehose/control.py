#!/usr/bin/env python3
"""Managing delivery streams and Glue's tables. `tests/firehose_control.rs` has the flags that the nodes need.

    firehose/control.py URL [URL ...]
"""

from firehose.control_checks import glue, options, streams  # noqa: F401
from support.cluster import main

if __name__ == "__main__":
    main(covers=[("glue", "json"), ("firehose", "json", lambda operation: operation != "GetDeliveryStatus")])
