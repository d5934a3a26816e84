//! The resource that each operation's input names, which is what policies are asked about.

use api::protocol::{OperationInput, ServiceOperation as _};
use api::services::{AnyCall, recognise};
use api::sqs::{self, Operation};
use bytes::Bytes;

const QUEUE: &str = r#""QueueUrl":"http://localhost:4566/111122223333/orders""#;
const ORDERS: Option<&str> = Some("arn:aws:sqs:eu-west-1:111122223333:orders");
/// The caller's own.
const OWN_ARN: Option<&str> = Some("arn:aws:sqs:eu-west-1:000000000000:orders");
const SOURCE: &str = r#""SourceArn":"arn:aws:sqs:eu-west-1:111122223333:orders""#;
/// A task that moves messages from `ORDERS`.
const TASK: &str = "eyJ0YXNrSWQiOiIwMTIzNDU2Ny04OWFiLWNkZWYtMDEyMy00NTY3ODlhYmNkZWYiLCJzb3VyY2VBcm4iOiJhcm46YXdzOnNxczpldS13ZXN0LTE6MTExMTIyMjIzMzMzOm9yZGVycyJ9";

/// The other members that an operation must have, and the resource that its input names.
fn row(operation: Operation) -> (String, Option<&'static str>) {
    use Operation::*;
    let of_queue = |members: &str| (format!("{{{QUEUE}{members}}}"), ORDERS);
    match operation {
        AddPermission => {
            of_queue(r#","Label":"l","AWSAccountIds":["111122223333"],"Actions":["SendMessage"]"#)
        }
        CancelMessageMoveTask => (format!(r#"{{"TaskHandle":"{TASK}"}}"#), ORDERS),
        ChangeMessageVisibility => of_queue(r#","ReceiptHandle":"r","VisibilityTimeout":1"#),
        ChangeMessageVisibilityBatch => of_queue(r#","Entries":[{"Id":"a"}]"#),
        CreateQueue => (r#"{"QueueName":"orders"}"#.to_owned(), OWN_ARN),
        DeleteMessage => of_queue(r#","ReceiptHandle":"r""#),
        DeleteMessageBatch => of_queue(r#","Entries":[{"Id":"a"}]"#),
        DeleteQueue => of_queue(""),
        GetQueueAttributes => of_queue(""),
        GetQueueUrl => {
            (r#"{"QueueName":"orders","QueueOwnerAWSAccountId":"111122223333"}"#.to_owned(), ORDERS)
        }
        ListDeadLetterSourceQueues => of_queue(""),
        ListMessageMoveTasks => (format!("{{{SOURCE}}}"), ORDERS),
        ListQueueTags => of_queue(""),
        ListQueues => ("{}".to_owned(), None),
        PurgeQueue => of_queue(""),
        ReceiveMessage => of_queue(""),
        RemovePermission => of_queue(r#","Label":"l""#),
        SendMessage => of_queue(r#","MessageBody":"m""#),
        SendMessageBatch => of_queue(r#","Entries":[{"Id":"a"}]"#),
        SetQueueAttributes => of_queue(r#","Attributes":{"DelaySeconds":"1"}"#),
        StartMessageMoveTask => (format!("{{{SOURCE}}}"), ORDERS),
        TagQueue => of_queue(r#","Tags":{"a":"b"}"#),
        UntagQueue => of_queue(r#","TagKeys":["a"]"#),
    }
}

fn named(call: &AnyCall) -> Option<String> {
    use Operation::*;
    match Operation::named(call.operation.spec().name).unwrap() {
        AddPermission => of::<sqs::AddQueuePermission>(call),
        CancelMessageMoveTask => of::<sqs::CancelMessageMoveTask>(call),
        ChangeMessageVisibility => of::<sqs::ChangeMessageVisibility>(call),
        ChangeMessageVisibilityBatch => of::<sqs::ChangeMessageVisibilityBatch>(call),
        CreateQueue => of::<sqs::CreateQueue>(call),
        DeleteMessage => of::<sqs::DeleteMessage>(call),
        DeleteMessageBatch => of::<sqs::DeleteMessageBatch>(call),
        DeleteQueue => of::<sqs::OnQueue<sqs::DeleteQueueInput>>(call),
        GetQueueAttributes => of::<sqs::GetQueueAttributes>(call),
        GetQueueUrl => of::<sqs::GetQueueUrl>(call),
        ListDeadLetterSourceQueues => of::<sqs::ListDeadLetterSourceQueues>(call),
        ListMessageMoveTasks => of::<sqs::ListMessageMoveTasks>(call),
        ListQueueTags => of::<sqs::OnQueue<sqs::ListQueueTagsInput>>(call),
        ListQueues => of::<sqs::ListQueues>(call),
        PurgeQueue => of::<sqs::OnQueue<sqs::PurgeQueueInput>>(call),
        ReceiveMessage => of::<sqs::ReceiveMessage>(call),
        RemovePermission => of::<sqs::RemoveQueuePermission>(call),
        SendMessage => of::<sqs::SendMessage>(call),
        SendMessageBatch => of::<sqs::SendMessageBatch>(call),
        SetQueueAttributes => of::<sqs::SetQueueAttributes>(call),
        StartMessageMoveTask => of::<sqs::StartMessageMoveTask>(call),
        TagQueue => of::<sqs::TagQueue>(call),
        UntagQueue => of::<sqs::UntagQueue>(call),
    }
}

fn of<I: OperationInput>(call: &AnyCall) -> Option<String> {
    let input: I = call.decode().unwrap();
    input.resource(&call.caller).map(|arn| arn.to_string())
}

#[test]
fn each_input_names_its_resource() {
    for operation in Operation::ALL {
        let (body, resource) = row(*operation);
        let target = format!("AmazonSQS.{}", operation.spec().name);
        let credential = "Credential=test/20260101/eu-west-1/sqs/aws4_request";
        let request = http::Request::post("/")
            .header("x-amz-target", target)
            .header("authorization", format!("AWS4-HMAC-SHA256 {credential}"));
        let (head, ()) = request.body(()).unwrap().into_parts();
        let body = Bytes::from(body);
        let call = recognise(&head, &body).unwrap().authenticate().unwrap();
        assert_eq!(named(&call).as_deref(), resource, "{operation:?}");
    }
}
