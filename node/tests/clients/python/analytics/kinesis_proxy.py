"""A proxy in front of a cluster, with which a test watches and disturbs calls of AWS JSON."""

import contextlib
import http.client
import http.server
import json
import random
import threading


def error(code, status=400):
    return status, {"__type": code, "message": "injected by the test"}


UNAVAILABLE = error("ServiceUnavailable", 503)


def start_proxy(endpoints, intercept):
    """Returns its URL. `intercept(call)` returns a status and an output, as `call.forward()` does."""

    class Call(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            self.body = self.rfile.read(int(self.headers["Content-Length"]))
            self.operation, self.input = self.headers["X-Amz-Target"].split(".")[1], json.loads(self.body)
            status, output = intercept(self)
            with contextlib.suppress(OSError):
                self.send_response_only(status)
                self.send_header("Connection", "close")
                self.end_headers()
                self.wfile.write(json.dumps(output).encode())

        def forward(self):
            address = random.choice(endpoints).removeprefix("http://")
            with contextlib.closing(http.client.HTTPConnection(address, timeout=60)) as node:
                try:
                    node.request("POST", "/", self.body, dict(self.headers))
                    reply = node.getresponse()
                    return reply.status, json.load(reply)
                except (OSError, http.client.HTTPException):
                    return UNAVAILABLE

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Call)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"
