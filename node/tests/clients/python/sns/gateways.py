#!/usr/bin/env python3
"""Subscribers that are no queues: functions, apps on devices, people with a phone or an email address.

    HTTP_PORT=... APNS_PORT=... SMTP_PORT=... sns/gateways.py URL [URL ...]

The nodes of the cluster must know the three ports as those of the gateways, where this script listens.
"""

import os

from sns.checks import apple_push, emails, functions, google_push, other_platforms, text_messages  # noqa: F401
from sns.clients import Topics, needs_gateway
from support.cluster import main
from support.stand_ins import Http, Http2, Mail


class WithGateways(Topics):
    """A cluster, and the services around it."""

    def __init__(self, endpoints):
        super().__init__(endpoints)
        self.http = Http(int(os.environ["HTTP_PORT"]))
        self.http_url = f"http://127.0.0.1:{os.environ['HTTP_PORT']}"
        self.apns = Http2(int(os.environ["APNS_PORT"]))
        self.mail = Mail(int(os.environ["SMTP_PORT"]))


if __name__ == "__main__":
    main(WithGateways, covers=[("sns", "query", needs_gateway)])
