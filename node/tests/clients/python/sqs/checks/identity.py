"""STS tells a caller who it is."""

from support.cluster import check, client, equal, rejected


@check
def a_caller_learns_its_identity(cluster):
    """an unknown key is the root of the default account or of the one that it names, for IAM and KMS too"""
    for key, account in {"alice": "000000000000", "111122223333": "111122223333"}.items():
        root = f"arn:aws:iam::{account}:root"
        for endpoint in cluster.endpoints:
            found = client(endpoint, key, service="sts").get_caller_identity()
            equal((found["Account"], found["Arn"], found["UserId"]), (account, root, account))
        iam, kms = (client(cluster.endpoints[0], key, service=service) for service in ("iam", "kms"))
        equal(iam.get_user()["User"]["Arn"], root)
        iam.simulate_principal_policy(PolicySourceArn=root, ActionNames=["sqs:ListQueues"])
        made = kms.create_key()["KeyMetadata"]["Arn"]
        kms.create_grant(KeyId=made, GranteePrincipal=root, Operations=["Decrypt"])
        equal([grant["GranteePrincipal"] for grant in kms.list_grants(KeyId=made)["Grants"]], [root])
        missing = {"KeyId": made[:-12] + "0" * 12, "GranteePrincipal": root.replace("root", "user/nobody")}
        rejected("NotFoundException", kms.create_grant, **missing, Operations=["Decrypt"])
