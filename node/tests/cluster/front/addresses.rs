//! Queue URLs lead back to the cluster, whatever stands between.

use harness::{TestCluster, raw, send_raw};

#[test]
fn hosts_are_completed_or_rejected() {
    let cluster = TestCluster::start(1);
    let node = cluster.addresses()[0];
    let form = ("content-type", "application/x-www-form-urlencoded");
    let create = b"Action=CreateQueue&QueueName=addressed";
    let here = raw(node, "POST", "/", &[form], create).unwrap();
    assert!(here.body.contains(&format!("<QueueUrl>http://{node}/")), "{here:?}");

    let ask = |version: &str, host: &str| {
        let request = format!(
            "GET /?Action=GetQueueUrl&QueueName=addressed HTTP/{version}\r\n{host}connection: close\r\n\r\n"
        );
        String::from_utf8(send_raw(node, request.as_bytes()).unwrap()).unwrap()
    };
    let port = node.port();
    for (version, host, name) in [
        ("1.1", "host: localhost\r\n", "localhost"),
        ("1.0", "", "127.0.0.1"),
        ("1.1", "host: [::1]\r\n", "[::1]"),
    ] {
        let answer = ask(version, host);
        assert!(answer.contains(&format!("<QueueUrl>http://{name}:{port}/")), "{answer}");
    }
    for host in ["host: <b>\r\n", "host: a:b\r\n", "host: one\r\nhost: two\r\n"] {
        let answer = ask("1.1", host);
        assert!(answer.contains(" 400 ") && !answer.contains("<QueueUrl>"), "{answer}");
    }
}

#[test]
fn the_public_url_is_what_clients_get() {
    let cluster = TestCluster::start_with(1, &["--public-url", "https://queues.example.com/aws"]);
    let form = ("content-type", "application/x-www-form-urlencoded");
    let create = b"Action=CreateQueue&QueueName=public";
    let answer = raw(cluster.addresses()[0], "POST", "/aws/", &[form], create).unwrap();
    let expected = "<QueueUrl>https://queues.example.com/aws/000000000000/public</QueueUrl>";
    assert!(answer.body.contains(expected), "{answer:?}");
}
