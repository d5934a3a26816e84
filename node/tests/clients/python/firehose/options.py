#!/usr/bin/env python3
"""Shows each option of a delivery stream by its effect.

    HTTP_PORT=PORT firehose/options.py URL [URL ...]

The script serves functions, HTTP endpoints and OpenSearch on that port. The nodes need an S3 store,
--auth enforce, --private-endpoints and --lambda-endpoint http://127.0.0.1:PORT.
"""

from firehose.option_checks import conversion, endpoints, error_logs, objects, opensearch, processors  # noqa: F401
from firehose.option_checks.streams import Streams
from support.cluster import main

if __name__ == "__main__":
    main(Streams)
