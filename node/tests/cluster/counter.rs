//! A third kind of state, a counter, from HTTP to disk and back: what a further service takes. It
//! speaks two protocols that SQS does not share.

use std::net::SocketAddr;

use harness::{Answer, Cluster, raw};

const INVOCATION: &str = "5f1c7a52-0000-4000-8000-00000000000a";

#[test]
fn a_counter_is_created_and_added_to_over_two_protocols_and_outlives_its_nodes() {
    let mut cluster = Cluster::start(3);
    let nodes = cluster.addresses();
    let created = query(nodes[0], "Action=CreateCounter&CounterName=hits", None);
    let arn = "<CounterArn>arn:aws:counter:us-east-1:000000000000:hits</CounterArn>";
    assert!(created.body.contains(arn), "{created:?}");

    let add = "Action=AddToCounter&CounterName=hits&By=2";
    let said = |node, value: i64, id| {
        let added = query(node, add, id);
        let expected = format!("<Value>{value}</Value>");
        assert!(added.body.contains(&expected), "{expected} in {added:?}");
    };
    said(nodes[1], 2, None);
    // A call that was answered gets its answer again, from whichever node.
    said(nodes[2], 4, Some(INVOCATION));
    said(nodes[0], 4, Some(INVOCATION));
    add_in_cbor(nodes[1], 3, 7);

    (0..3).for_each(|i| cluster.kill(i));
    cluster.restart(&[0, 1, 2]);
    said(nodes[2], 4, Some(INVOCATION));
    add_in_cbor(nodes[0], 1, 8);

    let missing = "Action=AddToCounter&CounterName=misses&By=1";
    let missing = query(nodes[1], missing, None);
    assert!(missing.body.contains("<Code>NoSuchCounter</Code>"), "{missing:?}");
    // A queue of the same name is another resource.
    let queue = "Action=GetQueueUrl&Version=2012-11-05&QueueName=hits";
    let queue = raw_form(nodes[1], queue, &[]);
    assert!(queue.body.contains("NonExistentQueue"), "{queue:?}");
}

fn query(node: SocketAddr, call: &str, invocation: Option<&str>) -> Answer {
    let id = invocation.map(|id| ("amz-sdk-invocation-id", id));
    raw_form(node, &format!("{call}&Version=2026-12-21"), id.as_slice())
}

fn raw_form(node: SocketAddr, form: &str, headers: &[(&str, &str)]) -> Answer {
    let form_type = ("content-type", "application/x-www-form-urlencoded");
    let headers = [headers, &[form_type]].concat();
    raw(node, "POST", "/", &headers, form.as_bytes()).unwrap()
}

/// Adds a small number. In CBOR, it is a byte.
fn add_in_cbor(node: SocketAddr, by: u8, value: u8) {
    let headers = [
        ("content-type", "application/x-amz-cbor-1.1"),
        ("x-amz-target", "TestCounters.AddToCounter"),
    ];
    let call = [b"\xa2\x6bCounterName\x64hits\x62By".as_slice(), &[by]].concat();
    let answer = raw(node, "POST", "/", &headers, &call).unwrap();
    let expected = format!("Value{}", char::from(value));
    assert!(answer.body.contains(&expected), "{value} in {answer:?}");
}
