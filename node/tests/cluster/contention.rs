//! Concurrent changes of one resource or item all succeed, and none is lost or applied twice.

use std::net::SocketAddr;
use std::sync::Barrier;
use std::sync::atomic::{AtomicU64, Ordering};

use harness::{TestCluster, raw};
use serde_json::{Value, json};

const WRITERS: usize = 20;

#[test]
fn concurrent_changes_all_take_effect_once() {
    let cluster = TestCluster::start(3);
    let nodes = cluster.addresses();
    // Each call is repeated on another node, as an SDK does after a lost reply.
    let contend = |call: &(dyn Fn(usize) -> Call + Sync)| {
        concurrently(&|writer| {
            let call = call(writer);
            call.send(nodes[writer % 3], 1);
            call.send(nodes[(writer + 1) % 3], 2);
        });
    };
    let once = |call: Call| call.send(nodes[0], 1);
    let parsed = |call: Call| serde_json::from_str::<Value>(&once(call)).unwrap();

    let sns = |form: &str| Call::query("2010-03-31", form);
    let topic = "TopicArn=arn:aws:sns:us-east-1:000000000000:t";
    let grant = "AWSAccountId.member.1=111111111111&ActionName.member.1=Publish";
    once(sns("CreateTopic&Name=t"));
    contend(&|writer| sns(&format!("AddPermission&{topic}&{grant}&Label=writer-{writer}")));
    let policy = once(sns(&format!("GetTopicAttributes&{topic}")));
    assert_eq!(policy.matches("writer-").count(), WRITERS, "{policy}");

    let iam = |form: &str| Call::query("2010-05-08", &format!("{form}&UserName=u"));
    once(iam("CreateUser"));
    contend(&|writer| iam(&format!("TagUser&Tags.member.1.Key={writer}&Tags.member.1.Value=v")));
    let tags = once(iam("ListUserTags"));
    assert_eq!(tags.matches("<Key>").count(), WRITERS, "{tags}");

    let kms = |operation: &str, input| Call::json("1.1", "TrentService", operation, input);
    let key = parsed(kms("CreateKey", json!({})))["KeyMetadata"]["KeyId"].clone();
    let grantee = "arn:aws:iam::000000000000:root";
    let grant = json!({"KeyId": key, "GranteePrincipal": grantee, "Operations": ["Encrypt"]});
    contend(&|_| kms("CreateGrant", grant.clone()));
    let grants = parsed(kms("ListGrants", json!({"KeyId": key})));
    assert_eq!(grants["Grants"].as_array().unwrap().len(), WRITERS, "{grants}");

    let glue = |operation: &str, input| Call::json("1.1", "AWSGlue", operation, input);
    let table = json!({"DatabaseName": "d", "TableInput": {"Name": "t"}});
    once(glue("CreateDatabase", json!({"DatabaseInput": {"Name": "d"}})));
    once(glue("CreateTable", table.clone()));
    contend(&|_| glue("UpdateTable", table.clone()));
    let table = parsed(glue("GetTable", json!({"DatabaseName": "d", "Name": "t"})));
    assert_eq!(table["Table"]["VersionId"], WRITERS.to_string());

    let dynamodb =
        |operation: &str, input| Call::json("1.0", "DynamoDB_20120810", operation, input);
    let table = json!({
        "TableName": "counters",
        "BillingMode": "PAY_PER_REQUEST",
        "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
        "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
    });
    once(dynamodb("CreateTable", table));
    let item = json!({"TableName": "counters", "Key": {"id": {"S": "a"}}});
    let mut add = item.clone();
    add["UpdateExpression"] = json!("ADD writes :one");
    add["ExpressionAttributeValues"] = json!({":one": {"N": "1"}});
    // An item remembers only its last writer, so these calls are not repeated.
    concurrently(&|writer| drop(dynamodb("UpdateItem", add.clone()).send(nodes[writer % 3], 1)));
    assert_eq!(parsed(dynamodb("GetItem", item))["Item"]["writes"]["N"], WRITERS.to_string());
}

/// Deleting a user first rewrites the policies that name it. A retry must not do that again.
#[test]
fn a_repeated_deletion_leaves_a_new_user_of_that_name_alone() {
    let cluster = TestCluster::start(1);
    let node = cluster.addresses()[0];
    let iam = |action: &str| Call::query("2010-05-08", &format!("{action}&UserName=bob"));
    let sqs =
        |operation: &str, input| Call::json("1.0", "AmazonSQS", operation, input).send(node, 1);
    let delete = iam("DeleteUser");
    iam("CreateUser").send(node, 1);
    delete.send(node, 1);
    iam("CreateUser").send(node, 1);
    let principal = json!({"AWS": "arn:aws:iam::000000000000:user/bob"});
    let allow =
        json!({"Effect": "Allow", "Principal": principal, "Action": "sqs:*", "Resource": "*"});
    let policy = json!({"Version": "2012-10-17", "Statement": [allow]}).to_string();
    let created = sqs("CreateQueue", json!({"QueueName": "q", "Attributes": {"Policy": policy}}));
    let mut query: Value = serde_json::from_str(&created).unwrap();
    query["AttributeNames"] = json!(["Policy"]);

    delete.send(node, 2);
    iam("GetUser").send(node, 1);
    let policy = sqs("GetQueueAttributes", query);
    assert!(policy.contains("user/bob"), "{policy}");
}

/// Starts all writers together, and waits for them.
fn concurrently(write: &(dyn Fn(usize) + Sync)) {
    let start = &Barrier::new(WRITERS);
    std::thread::scope(|scope| {
        for writer in 0..WRITERS {
            scope.spawn(move || {
                start.wait();
                write(writer);
            });
        }
    });
}

/// One call of an SDK. All its attempts have the same invocation id.
struct Call {
    headers: Vec<(&'static str, String)>,
    body: String,
}

impl Call {
    fn query(version: &str, form: &str) -> Call {
        let headers = vec![("content-type", "application/x-www-form-urlencoded".to_owned())];
        Call::new(headers, format!("Version={version}&Action={form}"))
    }

    fn json(version: &str, service: &str, operation: &str, input: Value) -> Call {
        let content_type = ("content-type", format!("application/x-amz-json-{version}"));
        let target = ("x-amz-target", format!("{service}.{operation}"));
        Call::new(vec![content_type, target], input.to_string())
    }

    fn new(mut headers: Vec<(&'static str, String)>, body: String) -> Call {
        static CALLS: AtomicU64 = AtomicU64::new(1);
        let id =
            format!("{:08x}-0000-4000-8000-000000000000", CALLS.fetch_add(1, Ordering::Relaxed));
        headers.push(("amz-sdk-invocation-id", id));
        Call { headers, body }
    }

    /// Returns the reply's body. It does not retry, because that would hide a node that gives up.
    fn send(&self, node: SocketAddr, attempt: u32) -> String {
        let attempt = format!("attempt={attempt}; max=2");
        let headers = self.headers.iter().map(|(name, value)| (*name, value.as_str()));
        let headers = Vec::from_iter(headers.chain([("amz-sdk-request", attempt.as_str())]));
        let answer = raw(node, "POST", "/", &headers, self.body.as_bytes()).unwrap();
        assert_eq!(answer.status, 200, "{}: {}", self.body, answer.body);
        answer.body
    }
}
