"""Inputs of S3 and S3 Control. The store is the directory of `dev`, which has no versions or lifecycles."""

import base64
import functools
import hashlib
from types import SimpleNamespace

from botocore import xform_name
from botocore.exceptions import ClientError

from all_services.operations.scenes import Scene, tags
from all_services.settings.inputs import Inputs, full
from s3.checks import on_loopback
from support.identities import REGION, Caller, allow, policy, unique
from support.replies import served
from support.signer import Reply, model

_OF_CONTROL = ("ListTagsForResource", "TagResource", "UntagResource")
# The catalogues of CRCs list their values for these bytes.
_BODY = b"123456789"
_SUMS = {"CRC32": "cbf43926", "CRC32C": "e3069283", "CRC64NVME": "ae8b14860a799888"}
_SUMS |= {name: hashlib.new(name, _BODY).hexdigest() for name in ("MD5", "SHA1", "SHA256", "SHA512")}
_ETAG, _LATER = f'"{_SUMS["MD5"]}"', 4_000_000_000
_MODEL = SimpleNamespace(operation_model=lambda name: model(_client_of(name)).operation_model(name))


def _client_of(operation):
    return "s3control" if operation in _OF_CONTROL else "s3"


def _set_md5(request, **_):
    """Only the serialized request has the body of which `ContentMD5` is the digest."""
    if "Content-MD5" in request.headers:
        body = request.data.getvalue() if hasattr(request.data, "getvalue") else request.data or b""
        request.headers.replace_header("Content-MD5", base64.b64encode(hashlib.md5(body).digest()).decode())


class S3(Scene):
    """A bucket with tags, a policy, default encryption, an object and a multipart upload."""

    service = "s3"

    def build(self, operation):
        bucket, values = unique("old"), self.values
        arn = f"arn:aws:s3:::{bucket}"
        values.update(Bucket=bucket, Key="old", CopySource=f"{bucket}/source", PartNumber=1, Tagging={"TagSet": tags("old")})
        values.update(AccountId=self.account, ResourceArn=arn, Tags=tags("new"), TagKeys=["old"])
        values["Policy"] = policy(allow("s3:ListBucket", arn, Principal={"AWS": self.account}))
        rule = {"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "AES256"}}
        values["ServerSideEncryptionConfiguration"] = {"Rules": [rule]}
        if operation != "CreateBucket":
            self.do("CreateBucket")
        if operation not in ("CreateBucket", "DeleteBucket"):
            for step in ("PutBucketTagging", "PutBucketPolicy", "PutBucketEncryption"):
                self.do(step)
            for key in ("old", "source"):
                self.do("PutObject", Key=key, Body=_BODY)
            values["UploadId"] = self.do("CreateMultipartUpload")["UploadId"]
            self.do("UploadPart", Body=_BODY)

    def input(self, operation):
        names = _MODEL.operation_model(operation).input_shape.required_members
        return {name: self.values[name] for name in names if name in self.values}

    def do(self, operation, **arguments):
        return getattr(self.client(_client_of(operation)), xform_name(operation))(**self.input(operation) | arguments)

    @functools.cache
    def client(self, name):
        made = Caller(self.owner.endpoints, self.owner.key, self.owner.secret).client(name)
        made.meta.events.register("before-sign", _set_md5)
        return on_loopback(made)


class S3Inputs(Inputs):
    scene_class = S3

    @classmethod
    def model(cls):
        return _MODEL

    @classmethod
    def operations(cls):
        # Forms are in no model. Their fields pass the same check as the headers of PutObject.
        return [name for name in served("s3") if name != "PostObject"]

    @classmethod
    def name_in_code(cls, member):
        """The code strips these prefixes, and then looks up the rest."""
        return member.removeprefix("Response").removeprefix("Checksum")

    def call(self, caller, operation, members):
        try:
            document = self.scene.do(operation, **members)
        except ClientError as failure:
            # The reply to HEAD has no body, so it cannot name a member.
            if operation == "HeadObject" and failure.response["Error"]["Code"] == "501":
                return self.call(caller, "GetObject", members)
            error = failure.response["Error"]
            return Reply(failure.response["ResponseMetadata"]["HTTPStatusCode"], error["Code"], error["Message"], {})
        return Reply(200, None, "", {"AccessControlPolicy": document} if "Grants" in document else document)

    def values(self):
        account, owner = self.scene.account, {"ID": self.scene.account}
        grant = {"Grantee": owner | {"Type": "CanonicalUser"}, "Permission": "FULL_CONTROL"}
        return {
            **{f"Checksum{name}": base64.b64encode(bytes.fromhex(value)).decode() for name, value in _SUMS.items()},
            **dict.fromkeys(("ExpectedBucketOwner", "ExpectedSourceBucketOwner"), account),
            **dict.fromkeys(("IfMatch", "CopySourceIfMatch", "ETag"), _ETAG),
            **dict.fromkeys(("IfUnmodifiedSince", "CopySourceIfUnmodifiedSince"), _LATER),
            **dict.fromkeys(("IfModifiedSince", "CopySourceIfModifiedSince"), 1),
            **dict.fromkeys(("Range", "CopySourceRange"), "bytes=1-2"),
            **dict.fromkeys(("ContentLength", "MpuObjectSize"), len(_BODY)),
            **dict.fromkeys(("PutObject.Tagging", "CopyObject.Tagging", "CreateMultipartUpload.Tagging"), "new=value"),
            **dict.fromkeys(("VersionId", "VersionIdMarker"), "null"),
            "AccessControlPolicy": {"Grants": [grant], "Owner": owner},
            "Body": _BODY,
            "CreateBucketConfiguration.Bucket": {"Type": "Directory"},
            "LocationConstraint": "eu-west-1",
        }

    def GetObject(self):
        yield full(Range=None)
        yield full(PartNumber=None)

    HeadObject = GetObject

    def ListBuckets(self):
        yield full(ContinuationToken="old")

    def ListObjects(self):
        yield full(Marker="old")

    def GetBucketLifecycleConfiguration(self):
        yield full().fails("NoSuchLifecycleConfiguration")

    def PutBucketLifecycleConfiguration(self):
        # `s3/checks/settings.py` has a store that accepts it.
        yield full().fails("NotImplemented")

    def PutBucketVersioning(self):
        yield full(VersioningConfiguration={"Status": "Suspended"})

    def PutBucketNotificationConfiguration(self):
        arn = f"arn:aws:{{}}:{REGION}:{self.scene.account}:{{}}".format
        rules = {
            "QueueConfigurations": [{"Id": "q", "QueueArn": arn("sqs", "q"), "Events": ["s3:ObjectCreated:*"]}],
            "TopicConfigurations": [{"Id": "t", "TopicArn": arn("sns", "t"), "Events": ["s3:ObjectRemoved:*"]}],
            "LambdaFunctionConfigurations": [
                {"Id": "f", "LambdaFunctionArn": arn("lambda", "function:f"), "Events": ["s3:ObjectTagging:*"]}
            ],
        }
        yield full(NotificationConfiguration=rules)
