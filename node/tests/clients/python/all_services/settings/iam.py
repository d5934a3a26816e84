"""Inputs of IAM."""

from all_services.operations.scenes import Iam
from all_services.settings.inputs import Inputs, full, only
from support.identities import allow, policy, unique


class IamInputs(Inputs):
    scene_class = Iam

    def values(self):
        document = policy(allow("sqs:*"))
        return {
            **dict.fromkeys(("Path", "PathPrefix", "NewPath"), "/"),
            **dict.fromkeys(("CallerArn", "ResourceOwner"), self.scene.arn("user/old")),
            "AccountAlias": unique("alias"),
            "PermissionsBoundaryPolicyInputList": [document],
            "ResourceArns": ["*"],
            "ResourcePolicy": policy(allow("sqs:*", Principal="*")),
            "ResourceHandlingOption": "EC2-VPC-EBS",
            "IdentityCenterInstanceArn": "arn:aws:sso:::instance/ssoins-0123456789abcdef",
        }

    def CreateAccount(self):
        # No other account has this id, because the scene's is random.
        yield full(AccountId="0" + self.scene.account[1:])

    def CreateOpenIDConnectProvider(self):
        arn = self.scene.arn("oidc-provider/new.example")
        yield full().shown_by("GetOpenIDConnectProvider", OpenIDConnectProviderArn=arn)

    def DeleteLoginProfile(self):
        yield full().fails("NoSuchEntity")

    def UpdateRole(self):
        yield full(ResetMaxSigninSessionDuration=False)
        yield only(ResetMaxSigninSessionDuration=True)
