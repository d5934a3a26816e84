"""What each operation needs, and how it refuses. Names are `service:operation`."""

# By case: the code of services that have the query protocol, that of the others, and a part of the message.
_ERRORS = {
    "unsigned": ("MissingAuthenticationToken", "MissingAuthenticationTokenException", "missing Authentication Token"),
    "wrong secret": ("SignatureDoesNotMatch", "InvalidSignatureException", "does not match the signature you provided"),
    "old signature": ("SignatureDoesNotMatch", "InvalidSignatureException", "Signature expired"),
    "expired session": ("ExpiredToken", "ExpiredTokenException", "token included in the request is expired"),
}
_DENIED = ("AccessDenied", "AccessDeniedException", "is not authorized to perform")
_HAVE_QUERY = {"sqs", "sns", "iam", "sts", "cloudwatch", "autoscaling", "ec2"}
# A token authorizes these calls, and the scenes have a wrong one.
_WRONG_TOKEN = {
    ("sns:ConfirmSubscription", "unsigned"): "InvalidParameter",
    ("sns:ConfirmSubscription", "other account"): "InvalidParameter",
    ("sts:AssumeRoleWithWebIdentity", "unsigned"): "InvalidIdentityToken",
}

_OF_RUNNERS = {f"lambda:{name}" for name in ("PollInvocations", "PutFunctionLogs", "ReadFunctionCode", "ReportInvocation")}
_OF_RUNNERS.add("kinesisanalytics:RunnerHeartbeat")

FOR_EVERYONE = {"sts:GetCallerIdentity", "sts:GetSessionToken", "sts:AssumeRoleWithWebIdentity"}
FOR_CLUSTER_ROOT = {"iam:CreateAccount", "iam:ListAccounts", "iam:ResetAccountRootKeys", *_OF_RUNNERS}
FOR_CLUSTER_ROOT |= {"iam:GetAccountLimits", "iam:SetAccountLimit"}
FOR_APPLICATIONS = {"kinesisanalytics:PutApplicationLogs", "kinesisanalytics:ReadApplicationCode"}
TELLS_ACCOUNT = {"sts:GetAccessKeyInfo"}

_ON_SOURCE = ["sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:GetQueueAttributes"]
# Actions that are not named like their operation. A pair has a resource of its own, which is a value of the scene.
_ACTIONS = {
    "sqs:SendMessageBatch": ["sqs:SendMessage"],
    "sqs:DeleteMessageBatch": ["sqs:DeleteMessage"],
    "sqs:ChangeMessageVisibilityBatch": ["sqs:ChangeMessageVisibility"],
    "sqs:StartMessageMoveTask": ["sqs:StartMessageMoveTask", *_ON_SOURCE, ("sqs:SendMessage", "DestinationArn")],
    "sqs:CancelMessageMoveTask": ["sqs:CancelMessageMoveTask", *_ON_SOURCE],
    "sqs:ListMessageMoveTasks": ["sqs:ListMessageMoveTasks", "sqs:GetQueueAttributes"],
    "sns:PublishBatch": ["sns:Publish"],
    "firehose:CreateDeliveryStream": ["firehose:CreateDeliveryStream", ("iam:PassRole", "RoleArn")],
    "firehose:UpdateDestination": ["firehose:UpdateDestination", ("iam:PassRole", "RoleArn")],
    "firehose:GetDeliveryStatus": ["firehose:DescribeDeliveryStream"],
    "kinesisanalytics:CreateApplication": ["kinesisanalytics:CreateApplication", ("iam:PassRole", "ServiceExecutionRole")],
    "kinesisanalytics:DiscoverInputSchema": ["kinesisanalytics:DiscoverInputSchema", ("iam:PassRole", "ServiceExecutionRole")],
    "kinesisvideo:UpdateNotificationConfiguration": ["kinesisvideo:UpdateNotificationConfiguration", ("sns:Publish", "TopicArn")],
    "lambda:CreateFunction": ["lambda:CreateFunction", ("iam:PassRole", "Role")],
    "lambda:GetEventSourceMappingStatus": ["lambda:GetEventSourceMapping"],
    "lambda:GetLayerVersionByArn": ["lambda:GetLayerVersion"],
    "lambda:GetRunnerStatus": ["lambda:ListFunctions"],
    "lambda:Invoke": ["lambda:InvokeFunction"],
    "glue:DeleteDatabase": ["glue:DeleteDatabase", ("glue:DeleteDatabase", "TablesArn")],
    "dynamodb:TransactGetItems": ["dynamodb:GetItem"],
    "dynamodb:TransactWriteItems": ["dynamodb:PutItem"],
    "iam:AddRoleToInstanceProfile": ["iam:AddRoleToInstanceProfile", ("iam:PassRole", "RoleArn")],
    "iam:UpdateUser": ["iam:UpdateUser", ("iam:UpdateUser", "NewUserArn")],
    "iam:UpdateGroup": ["iam:UpdateGroup", ("iam:UpdateGroup", "NewGroupArn")],
    "kms:ReEncrypt": ["kms:ReEncryptFrom", ("kms:ReEncryptTo", "DestinationKeyId")],
    "kms:CreateAlias": ["kms:CreateAlias", ("kms:CreateAlias", "TargetKeyId")],
    "kms:UpdateAlias": ["kms:UpdateAlias", ("kms:UpdateAlias", "KeyId"), ("kms:UpdateAlias", "TargetKeyId")],
    "kms:DeleteAlias": ["kms:DeleteAlias", ("kms:DeleteAlias", "KeyId")],
}

# Allowed calls that get past authorization, and that the handler then rejects.
ENDS_IN = {
    # The task has ended. A running one would change the state by itself.
    "sqs:CancelMessageMoveTask": "InvalidParameterValue",
    # A wrong password or token.
    "sns:VerifySMSSandboxPhoneNumber": "VerificationException",
    "sns:ConfirmSubscription": "InvalidParameter",
    "sts:AssumeRoleWithWebIdentity": "InvalidIdentityToken",
    # The group has no workers.
    "autoscaling:SetInstanceProtection": "ValidationError",
    "autoscaling:TerminateInstanceInAutoScalingGroup": "ValidationError",
    # Only an invocation tells the id of its code.
    "lambda:ReadFunctionCode": "ResourceNotFoundException",
    # The nodes have no ffmpeg.
    "kinesisvideo:GetImages": "InvalidArgumentException",
    # Users have no passwords.
    "iam:DeleteLoginProfile": "NoSuchEntity",
}
# Allowed calls that store nothing.
LEAVES_NO_TRACE = {
    "autoscaling:RecordWorkerHeartbeat",
    *(f"kms:{name}" for name in ("Encrypt", "Decrypt", "ReEncrypt", "GenerateRandom", "GenerateDataKey")),
    "kms:GenerateDataKeyWithoutPlaintext",
    "kinesis:SubscribeToShard",
    "sns:PutDataProtectionPolicy",
    "kinesisanalytics:CreateApplicationPresignedUrl",
    "kinesisanalytics:DiscoverInputSchema",
    *FOR_APPLICATIONS,
    "lambda:Invoke",
    *_OF_RUNNERS,
    "sts:AssumeRole",
    # It only accepts that recovery stays off.
    "dynamodb:UpdateContinuousBackups",
    # The number has not opted out.
    "sns:OptInPhoneNumber",
}
_READS = ("Get", "List", "Describe", "Check", "Query", "Scan", "BatchGet", "TransactGet", "Simulate", "Filter")
# Members that differ from one read to the next.
_FLEETING = {"ShardIterator", "NextShardIterator", "MillisBehindLatest", "Credentials", "Code", "Content"}
_FLEETING |= {"HLSStreamingSessionURL", "DASHStreamingSessionURL"}


def is_read(name):
    return name.split(":")[1].startswith(_READS)


def action(name):
    """The action that an operation needs on its own resource."""
    return _ACTIONS.get(name, [name])[0]


def lasting(document):
    if "Limits" in document:
        # Every call adds to the account's use.
        return {limit["Name"]: limit.get("Limit") for limit in document["Limits"]}
    return {member: value for member, value in document.items() if member not in _FLEETING}


def permissions(name, scene):
    """The actions that a call needs, each with its resource."""
    resource = scene.resource(name.split(":")[1])
    actions = _ACTIONS.get(name, [name])
    if scene.service == "glue":
        actions = [*actions, (name, "DatabaseArn"), (name, "CatalogArn")]
    return [(one, resource) if isinstance(one, str) else (one[0], scene.values[one[1]]) for one in actions]


def error(name, case):
    """The status, the code and a part of the message."""
    service = name.split(":")[0]
    if (name, case) in _WRONG_TOKEN:
        return 400, _WRONG_TOKEN[name, case], "oken"
    if (name, case) == ("iam:SimulatePrincipalPolicy", "other account"):
        return 400, "InvalidInput", "of your account"
    if service == "kinesisanalytics" and name.endswith("Resource") and case == "other account":
        return 400, "InvalidArgumentException", "ResourceARN must start with"
    # A queue's policy or an unsubscribe link can admit anonymous callers, so these reach authorization.
    is_anonymous = case == "unsigned" and (service == "sqs" or name == "sns:Unsubscribe")
    is_denial = is_anonymous or case not in _ERRORS
    query_code, json_code, words = _DENIED if is_denial else _ERRORS[case]
    if is_denial and name == "sqs:GetQueueUrl":
        return 400, "AWS.SimpleQueueService.NonExistentQueue", "or you do not have access to it"
    if is_denial and service == "sns":
        return 403, "AuthorizationError", words
    if is_denial and service == "ec2":
        return 403, "UnauthorizedOperation", words
    if service in ("lambda", "kinesisvideo"):
        return 403, json_code, words
    return (403, query_code, words) if service in _HAVE_QUERY else (400, json_code, words)
