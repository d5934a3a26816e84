//! The AWS managed policies. Each has only the actions of services that Millrace serves.

use serde_json::json;

/// Each policy's name and actions. Its position is its id, so add new ones at the end.
#[rustfmt::skip]
const POLICIES: [(&str, &str); 15] = [
    ("AdministratorAccess", "*"),
    ("AmazonDynamoDBFullAccess", "dynamodb:*"),
    ("AmazonDynamoDBReadOnlyAccess", "dynamodb:BatchGetItem dynamodb:Describe* dynamodb:GetItem \
        dynamodb:List* dynamodb:Query dynamodb:Scan"),
    ("AmazonKinesisFullAccess", "kinesis:*"),
    ("AmazonKinesisReadOnlyAccess", "kinesis:Describe* kinesis:Get* kinesis:List*"),
    ("AmazonSNSFullAccess", "sns:*"),
    ("AmazonSNSReadOnlyAccess", "sns:CheckIfPhoneNumberIsOptedOut sns:Get* sns:List*"),
    ("AmazonSQSFullAccess", "sqs:*"),
    ("AmazonSQSReadOnlyAccess", "sqs:GetQueueAttributes sqs:GetQueueUrl \
        sqs:ListDeadLetterSourceQueues sqs:ListMessageMoveTasks sqs:ListQueueTags sqs:ListQueues"),
    ("AWSKeyManagementServicePowerUser", "iam:ListGroups iam:ListRoles iam:ListUsers \
        kms:CreateAlias kms:CreateKey kms:DeleteAlias kms:Describe* kms:GenerateRandom kms:Get* \
        kms:List* kms:TagResource kms:UntagResource"),
    ("CloudWatchFullAccess", "cloudwatch:*"),
    ("IAMFullAccess", "iam:*"),
    ("IAMReadOnlyAccess", "iam:Get* iam:List* iam:SimulateCustomPolicy \
        iam:SimulatePrincipalPolicy"),
    ("AmazonKinesisVideoStreamsFullAccess", "kinesisvideo:*"),
    ("AmazonKinesisVideoStreamsReadOnlyAccess", "kinesisvideo:Describe* kinesisvideo:Get* \
        kinesisvideo:List*"),
];

/// The name and the document of each policy.
pub fn policies() -> impl Iterator<Item = (&'static str, String)> {
    POLICIES.into_iter().map(|(name, actions)| {
        let actions = Vec::from_iter(actions.split(' '));
        let statement = json!({"Effect": "Allow", "Action": actions, "Resource": "*"});
        (name, json!({"Version": "2012-10-17", "Statement": [statement]}).to_string())
    })
}
