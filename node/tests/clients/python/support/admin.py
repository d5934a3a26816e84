"""Makes Millrace's admin calls, signed by botocore."""

import json
import uuid

from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.exceptions import ClientError


class Admin:
    """Uses the endpoint, region, credentials and connections of any boto3 client."""

    def __init__(self, client):
        self.client = client

    def call(self, operation, **members):
        """Returns the output, or raises `ClientError`. It retries a 503, as SDKs do."""
        invocation = {"amz-sdk-invocation-id": str(uuid.uuid4())}
        for attempt in 1, 2, 3:
            headers = invocation | {"amz-sdk-request": f"attempt={attempt}; max=3"}
            status, _, body = self.raw(operation, members, headers)
            if status != 503:
                break
        reply = json.loads(body)
        if status == 200:
            return reply
        error = {"Code": reply["__type"].split("#")[-1], "Message": reply["message"]}
        metadata = {"HTTPStatusCode": status}
        raise ClientError({"Error": error, "ResponseMetadata": metadata}, operation)

    def raw(self, operation, body, headers=None):
        """Sends a dictionary or bytes. Returns the status, the headers and the body's bytes."""
        request = AWSRequest(
            "POST",
            self.client.meta.endpoint_url,
            data=body if isinstance(body, bytes) else json.dumps(body).encode(),
            headers={
                "Content-Type": "application/x-amz-json-1.0",
                "X-Amz-Target": f"Millrace.{operation}",
                **(headers or {}),
            },
        )
        if credentials := self.client._get_credentials():
            SigV4Auth(credentials, "millrace", self.client.meta.region_name).add_auth(request)
        response = self.client._endpoint.http_session.send(request.prepare())
        return response.status_code, response.headers, response.content
