"""Inputs of STS."""

from all_services.operations.scenes import Sts
from all_services.settings.inputs import Inputs, full
from support.identities import allow, policy


class StsInputs(Inputs):
    scene_class = Sts

    def values(self):
        managed = "arn:aws:iam::aws:policy/AmazonSQSFullAccess"
        return {"Policy": policy(allow("sqs:*")), "arn": managed, "TokenCode": "123456"}

    def AssumeRole(self):
        trusts = {"Effect": "Allow", "Action": "sts:*", "Principal": {"AWS": self.scene.account}}
        self.scene.owner.must("iam", "UpdateAssumeRolePolicy", RoleName="old", PolicyDocument=policy(trusts))
        yield full()

    def AssumeRoleWithWebIdentity(self):
        # `sts/conformance.py` has an issuer of valid tokens.
        yield full().fails("InvalidIdentityToken")
