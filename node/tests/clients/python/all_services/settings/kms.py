"""Inputs of KMS."""

from all_services.operations.scenes import Kms
from all_services.settings.inputs import Inputs, full


class KmsInputs(Inputs):
    scene_class = Kms

    def values(self):
        return {
            **dict.fromkeys(("GranteePrincipal", "RetiringPrincipal"), f"arn:aws:iam::{self.scene.account}:root"),
            **dict.fromkeys(("GranteeServicePrincipal", "RetiringServicePrincipal"), "sqs.amazonaws.com"),
            "DryRun": False,
            "GrantTokens": [self.scene.values["GrantToken"]],
            "PendingWindowInDays": 7,
            "PolicyName": "default",
            "SourceArn": f"arn:aws:sqs:us-east-1:{self.scene.account}:queue",
        }

    def CreateGrant(self):
        yield full(Constraints={"EncryptionContextEquals": None})
        yield full(Constraints={"EncryptionContextSubset": None})

    def Decrypt(self):
        yield full(EncryptionContext={})

    def GenerateDataKey(self):
        yield full(KeySpec=None)
        yield full(NumberOfBytes=None)

    GenerateDataKeyWithoutPlaintext = GenerateDataKey

    def ReEncrypt(self):
        yield full(SourceEncryptionContext={}, SourceKeyId=self.scene.values["KeyId"])

    def RetireGrant(self):
        yield full(GrantId=None, DryRun=True).fails("DryRunOperationException")
        yield full(GrantToken=None)
