"""boto3 over HTTPS and plain HTTP at the same port: https.py HOST:PORT [CERTIFICATE].

With a certificate, clients demand that it vouches for the node. Without one, they check nothing.
"""

import sys
import warnings

from botocore.exceptions import SSLError
from support.cluster import client

address, *trusted = sys.argv[1:]
warnings.filterwarnings("ignore", message="Unverified HTTPS request")
secure = client(f"https://{address}", verify=trusted[0] if trusted else False)
plain = client(f"http://{address}")

url = secure.create_queue(QueueName="https")["QueueUrl"]
assert url == f"https://{address}/000000000000/https", url
assert plain.get_queue_url(QueueName="https")["QueueUrl"] == url.replace("https:", "http:", 1)
# Longer than a record of TLS.
body = "by TLS " * 20_000
secure.send_message(QueueUrl=url, MessageBody=body)
[message] = plain.receive_message(QueueUrl=url, WaitTimeSeconds=5)["Messages"]
assert message["Body"] == body
secure.delete_message(QueueUrl=url, ReceiptHandle=message["ReceiptHandle"])

try:
    client(f"https://{address}", verify=True).list_queues()
except SSLError:
    pass
else:
    raise AssertionError("this machine's authorities vouch for the node")
