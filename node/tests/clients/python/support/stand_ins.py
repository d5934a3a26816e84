"""Services of others, as Millrace sees them: each notes what it gets, and answers as a check wants."""

import gzip
import json
import socket
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

import h2.config
import h2.connection
import h2.events
from aiosmtpd.controller import Controller

TIMEOUT = 120


class Notes:
    """What has come, for checks that wait for it."""

    def __init__(self):
        self._all = []
        self._came = threading.Condition()

    def add(self, what):
        with self._came:
            self._all.append(what)
            self._came.notify_all()

    def take(self, is_wanted, what="a request"):
        """The first one that is wanted and was not taken yet."""

        def wanted():
            return next((one for one in self._all if is_wanted(one)), None)

        with self._came:
            found = self._came.wait_for(wanted, timeout=TIMEOUT)
            assert found is not None, f"{what} did not come; there were {self._all}"
            self._all.remove(found)
            return found

    def count(self, is_wanted):
        with self._came:
            return sum(1 for one in self._all if is_wanted(one))


class Http:
    """An HTTP server for all that is JSON or a form. `answers` are functions of a request, by path."""

    def __init__(self, port):
        self.notes = Notes()
        self.answers = {}
        stand_in = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                body = self.rfile.read(int(self.headers["content-length"]))
                if self.headers["content-encoding"] == "gzip":
                    body = gzip.decompress(body)
                request = SimpleNamespace(path=self.path, headers=dict(self.headers), body=body.decode())
                answer = stand_in.answers.get(self.path, lambda _: (200, {}))
                status, content = answer(request)
                stand_in.notes.add(request)
                content = json.dumps(content).encode()
                self.send_response(status)
                self.send_header("content-length", str(len(content)))
                self.end_headers()
                self.wfile.write(content)

            def log_message(self, *_):
                pass

        server = ThreadingHTTPServer(("127.0.0.1", port), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()


class Http2:
    """A server that speaks HTTP/2 only, as Apple's does. `answer` is a function of a request."""

    def __init__(self, port):
        self.notes = Notes()
        self.answer = lambda request: (200, b"")
        listener = socket.create_server(("127.0.0.1", port))
        threading.Thread(target=self._accept, args=[listener], daemon=True).start()

    def _accept(self, listener):
        while True:
            stream, _ = listener.accept()
            threading.Thread(target=self._serve, args=[stream], daemon=True).start()

    def _serve(self, stream):
        config = h2.config.H2Configuration(client_side=False, header_encoding="utf-8")
        connection = h2.connection.H2Connection(config)
        connection.initiate_connection()
        stream.sendall(connection.data_to_send())
        requests = {}
        while data := stream.recv(65_536):
            for event in connection.receive_data(data):
                if isinstance(event, h2.events.RequestReceived):
                    headers = dict(event.headers)
                    requests[event.stream_id] = SimpleNamespace(path=headers[":path"], headers=headers, body="")
                elif isinstance(event, h2.events.DataReceived):
                    requests[event.stream_id].body += event.data.decode()
                    connection.acknowledge_received_data(event.flow_controlled_length, event.stream_id)
                elif isinstance(event, h2.events.StreamEnded):
                    self._reply(connection, event.stream_id, requests.pop(event.stream_id))
            stream.sendall(connection.data_to_send())

    def _reply(self, connection, stream_id, request):
        status, body = self.answer(request)
        self.notes.add(request)
        connection.send_headers(stream_id, [(":status", str(status))], end_stream=not body)
        if body:
            connection.send_data(stream_id, body, end_stream=True)


class Mail:
    """A mail server whose letters are notes."""

    def __init__(self, port):
        self.notes = Notes()
        Controller(self, hostname="127.0.0.1", port=port).start()

    async def handle_DATA(self, _server, _session, envelope):  # noqa: N802
        text = envelope.content.decode()
        self.notes.add(SimpleNamespace(sender=envelope.mail_from, to=envelope.rcpt_tos, text=text))
        return "250 OK"
