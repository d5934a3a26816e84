#!/usr/bin/env python3
"""The console's files, and what browsers may call on a cluster without access control.

    console_http.py URL [URL ...]
"""

import base64
import hashlib

import urllib3

from support.admin import Admin
from support.cluster import check, equal, main

CONSOLE = "/_millrace/console/"


def get(cluster, path, headers=None):
    url = cluster.endpoints[0] + path
    return urllib3.request("GET", url, headers=headers, redirect=False, timeout=60)


@check
def files(cluster):
    """Each file has its type, the security headers, and an ETag of its own."""
    scripts = [get(cluster, CONSOLE + name).data for name in ("console.js", "hls.js")]
    digest, player = ("sha256-" + base64.b64encode(hashlib.sha256(script).digest()).decode() for script in scripts)
    assert f'integrity="{digest}"'.encode() in get(cluster, CONSOLE).data
    types = {
        "": "text/html",
        "console.js": "text/javascript",
        "hls.js": "text/javascript",
        "console.css": "text/css",
        "icon.svg": "image/svg+xml",
    }
    etag = '"another"'
    for name, media_type in types.items():
        reply = get(cluster, CONSOLE + name, {"If-None-Match": etag})
        equal((reply.status, reply.headers["Content-Type"].split(";")[0]), (200, media_type))
        policy = set(reply.headers["Content-Security-Policy"].split("; "))
        assert {"default-src 'none'", f"script-src '{digest}' '{player}'", "frame-ancestors 'none'"} < policy
        assert "connect-src 'self'" in policy
        equal(reply.headers["X-Content-Type-Options"], "nosniff")
        equal(reply.headers["Cross-Origin-Opener-Policy"], "same-origin")
        equal(reply.headers["Referrer-Policy"], "same-origin")
        etag = reply.headers["ETag"]
        again = get(cluster, CONSOLE + name, {"If-None-Match": etag})
        equal((again.status, again.data), (304, b""))
    equal(get(cluster, CONSOLE + "sso.json").data, b"null")
    equal(get(cluster, CONSOLE + "package.json").status, 404)


@check
def redirects(cluster):
    """A browser at the endpoint gets the console. Calls do not."""
    browser = {"Accept": "text/html,*/*"}
    for path in "/", CONSOLE[:-1]:
        equal(get(cluster, path, browser).get_redirect_location(), CONSOLE)
    for path, headers in ("/", {}), ("/?Action=ListQueues", browser):
        equal(get(cluster, path, headers).get_redirect_location(), False)


@check
def origins(cluster):
    """Pages of foreign origins, and pages under a rebound name, make no admin call."""
    for host, origin, status in [
        ("localhost:4566", "http://localhost:4566", 200),
        ("10.0.0.7:4566", "https://10.0.0.7:4566", 200),
        ("[::1]:4566", "http://[::1]:4566", 200),
        ("millrace", "http://millrace", 200),
        ("queues.example", None, 200),
        ("localhost:4566", "http://localhost:3000", 200),
        ("10.0.0.7:4566", "http://10.0.0.7:3000", 403),
        ("localhost:4566", "null", 403),
        ("evil.example:4566", "http://evil.example:4566", 403),
        ("127.0.0.1.evil.example", "http://127.0.0.1.evil.example", 403),
    ]:
        headers = {"Host": host} | ({"Origin": origin} if origin else {})
        found, _, body = Admin(cluster.node(0)).raw("GetSession", {}, headers)
        equal(found, status, f"{headers}: {body}")
        assert (b'"Auth":"off"' if status == 200 else b"#AccessDeniedException") in body, body


if __name__ == "__main__":
    main()
