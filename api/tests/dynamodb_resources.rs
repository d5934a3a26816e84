//! The resource that each operation's input names, which is what policies are asked about: the same
//! for DynamoDB. One object has the members of all operations.

use api::dynamodb::{self, Operation};
use api::protocol::OperationInput;
use api::services::{self, AnyCall, recognise};
use bytes::Bytes;
use serde_json::{Value, json};

const TABLE: &str = "arn:aws:dynamodb:eu-west-1:111122223333:table/leases";

fn body(operation: Operation) -> Value {
    let key = json!({"k": {"S": "a"}});
    let of_table = json!({"TableName": TABLE, "Key": key, "Item": key});
    json!({
        "TableName": TABLE,
        "ResourceArn": TABLE,
        "Key": key,
        "Item": key,
        "KeySchema": [{"AttributeName": "k", "KeyType": "HASH"}],
        "AttributeDefinitions": [{"AttributeName": "k", "AttributeType": "S"}],
        "BillingMode": "PAY_PER_REQUEST",
        "KeyConditions": {"k": {"ComparisonOperator": "EQ", "AttributeValueList": [{"S": "a"}]}},
        "Tags": [{"Key": "a", "Value": "b"}],
        "TagKeys": ["a"],
        "TimeToLiveSpecification": {"AttributeName": "a", "Enabled": true},
        "PointInTimeRecoverySpecification": {"PointInTimeRecoveryEnabled": false},
        "RequestItems": match operation {
            Operation::BatchGetItem => json!({TABLE: {"Keys": [key]}}),
            _ => json!({TABLE: [{"DeleteRequest": {"Key": key}}]}),
        },
        "TransactItems": match operation {
            Operation::TransactGetItems => json!([{"Get": of_table}]),
            _ => json!([{"Put": of_table}]),
        },
    })
}

fn named(call: &AnyCall, operation: Operation) -> Option<String> {
    fn of<I: OperationInput>(call: &AnyCall) -> Option<String> {
        let input: I = call.decode().unwrap();
        input.resource(&call.caller).map(|arn| arn.to_string())
    }
    use Operation::*;
    match operation {
        BatchGetItem => of::<dynamodb::BatchGetItem>(call),
        BatchWriteItem => of::<dynamodb::BatchWriteItem>(call),
        CreateTable => of::<dynamodb::CreateTable>(call),
        DeleteItem => of::<dynamodb::DeleteTableItem>(call),
        DeleteTable => of::<dynamodb::NamedTable>(call),
        DescribeContinuousBackups => of::<dynamodb::NamedTable>(call),
        DescribeTable => of::<dynamodb::NamedTable>(call),
        DescribeTimeToLive => of::<dynamodb::NamedTable>(call),
        GetItem => of::<dynamodb::GetTableItem>(call),
        ListTables => of::<dynamodb::ListTables>(call),
        ListTagsOfResource => of::<dynamodb::ListTableTags>(call),
        PutItem => of::<dynamodb::PutTableItem>(call),
        Query => of::<dynamodb::QueryTable>(call),
        Scan => of::<dynamodb::ScanTable>(call),
        TagResource => of::<dynamodb::TagTable>(call),
        TransactGetItems => of::<dynamodb::TransactGetItems>(call),
        TransactWriteItems => of::<dynamodb::TransactWriteItems>(call),
        UntagResource => of::<dynamodb::UntagTable>(call),
        UpdateContinuousBackups => of::<dynamodb::UpdateContinuousBackups>(call),
        UpdateItem => of::<dynamodb::UpdateTableItem>(call),
        UpdateTable => of::<dynamodb::UpdateTable>(call),
        UpdateTimeToLive => of::<dynamodb::UpdateTimeToLive>(call),
    }
}

#[test]
fn each_input_names_its_resource() {
    use Operation::*;
    for operation in Operation::ALL {
        let target = format!("DynamoDB_20120810.{}", operation.spec().name);
        let request = http::Request::post("/").header("x-amz-target", target);
        let (head, ()) = request.body(()).unwrap().into_parts();
        let body = Bytes::from(body(*operation).to_string());
        let call = recognise(&head, &body).unwrap().authenticate().unwrap();
        assert_eq!(call.operation, services::AnyOperation::DynamoDb(*operation));
        // These may be about several tables, or about all of them.
        let expected = match operation {
            BatchGetItem | BatchWriteItem | ListTables | TransactGetItems | TransactWriteItems => {
                None
            }
            _ => Some(TABLE),
        };
        assert_eq!(named(&call, *operation).as_deref(), expected, "{operation:?}");
    }
}
