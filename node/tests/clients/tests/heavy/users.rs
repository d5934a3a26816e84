//! IAM users with only the permissions that the Kinesis libraries need.

use std::net::SocketAddr;

use harness::root::{TestCredentials, create_user};
use harness::streams::STREAM;
use serde_json::{Value, json};

/// The user of the producer library.
pub(super) fn producer(node: SocketAddr) -> TestCredentials {
    let actions = "PutRecords ListShards DescribeStreamSummary";
    create_user(node, "producer", &allow("kinesis", &format!("stream/{STREAM}"), actions))
}

/// The user of an application of the client library, which reads by `polling` or by `fan-out`.
pub(super) fn consumer(node: SocketAddr, application: &str, mode: &str) -> TestCredentials {
    let (stream, table) = (format!("stream/{STREAM}"), format!("table/{application}"));
    let mut statements = vec![
        allow("kinesis", &stream, "DescribeStreamSummary ListShards"),
        allow("dynamodb", &table, "CreateTable DescribeTable UpdateTable"),
        allow("dynamodb", &table, "Scan GetItem PutItem UpdateItem DeleteItem ConditionCheckItem"),
        allow("dynamodb", &format!("{table}/index/*"), "Query"),
        // The library looks for the tables of its earlier versions.
        allow("dynamodb", &format!("{table}-*"), "DescribeTable"),
    ];
    if mode == "polling" {
        statements.push(allow("kinesis", &stream, "GetShardIterator GetRecords"));
    } else {
        let consumer = format!("{stream}/consumer/{application}*");
        statements.push(allow("kinesis", &stream, "RegisterStreamConsumer"));
        statements.push(allow("kinesis", &consumer, "DescribeStreamConsumer SubscribeToShard"));
    }
    create_user(node, application, &statements.into())
}

fn allow(service: &str, resource: &str, actions: &str) -> Value {
    let actions: Vec<_> = actions.split(' ').map(|name| format!("{service}:{name}")).collect();
    let resource = format!("arn:aws:{service}:us-east-1:000000000000:{resource}");
    json!({ "Effect": "Allow", "Action": actions, "Resource": resource })
}
