"""An OpenID Connect provider. Like Kubernetes, it has a private CA and wants a bearer token."""

import base64
import datetime
import http.server
import ipaddress
import json
import ssl
import threading
import time
import urllib.parse

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa, utils

DISCOVERY = "/.well-known/openid-configuration"
BEARER = "token-of-the-nodes"


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


class Issuer:
    """Writes `ca.crt` and `token` into a directory. `answers` overrides the reply for a path."""

    def __init__(self, url, directory):
        self.url, self.answers, self.requests = url, {}, []
        self.keys = {"rsa": rsa.generate_private_key(65537, 2048)}
        self.add_key("ec")
        (directory / "token").write_text(BEARER + "\n")
        issuer, address = self, urllib.parse.urlsplit(url)

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                issuer.requests.append(self.path)
                is_known = self.headers["Authorization"] == f"Bearer {BEARER}"
                status, body = issuer.answer(self.path) if is_known else (401, "")
                self.send_response(status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body.encode())

            def log_message(self, *_):
                pass

        server = http.server.ThreadingHTTPServer((address.hostname, address.port), Handler)
        server.socket = _tls(address.hostname, directory).wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def add_key(self, name):
        self.keys[name] = ec.generate_private_key(ec.SECP256R1())

    def answer(self, path):
        keys = {"keys": [{"kid": name, **_public(key)} for name, key in self.keys.items()]}
        discovery = {"issuer": self.url, "jwks_uri": f"{self.url}/keys"}
        return self.answers.get(path, (200, json.dumps(discovery if path == DISCOVERY else keys)))

    def token(self, key_id="rsa", **claims):
        header = {"alg": "RS256" if key_id == "rsa" else "ES256", "kid": key_id}
        claims = {"iss": self.url, "sub": "shop:orders", "aud": ["millrace"], "exp": time.time() + 3600, **claims}
        signed = ".".join(encode(json.dumps(part).encode()) for part in (header, claims))
        if key_id == "rsa":
            signature = self.keys[key_id].sign(signed.encode(), padding.PKCS1v15(), hashes.SHA256())
        else:
            pair = utils.decode_dss_signature(self.keys[key_id].sign(signed.encode(), ec.ECDSA(hashes.SHA256())))
            signature = b"".join(number.to_bytes(32, "big") for number in pair)
        return f"{signed}.{encode(signature)}"


def _public(key):
    numbers = key.public_key().public_numbers()
    if isinstance(key, rsa.RSAPrivateKey):
        return {"kty": "RSA", "n": encode(numbers.n.to_bytes(256, "big")), "e": "AQAB"}
    x, y = (encode(number.to_bytes(32, "big")) for number in (numbers.x, numbers.y))
    return {"kty": "EC", "crv": "P-256", "x": x, "y": y}


def _tls(host, directory):
    """The certificate is its own CA."""
    key, name = ec.generate_private_key(ec.SECP256R1()), x509.Name.from_rfc4514_string("CN=issuer")
    start, end = datetime.datetime(2020, 1, 1), datetime.datetime(2120, 1, 1)
    names = x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address(host))])
    builder = x509.CertificateBuilder().issuer_name(name).subject_name(name).public_key(key.public_key())
    builder = builder.serial_number(1).not_valid_before(start).not_valid_after(end).add_extension(names, False)
    pem = serialization.Encoding.PEM
    (directory / "ca.crt").write_bytes(builder.sign(key, hashes.SHA256()).public_bytes(pem))
    secret = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    (directory / "key").write_bytes(secret)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(directory / "ca.crt", directory / "key")
    return context
