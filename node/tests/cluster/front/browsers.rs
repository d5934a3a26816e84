//! With `enforce`, pages of other origins may use the API and read its answers, as on AWS.

use std::net::SocketAddr;
use std::time::Duration;

use harness::{RawResponse, TestCluster, poll, raw};

const PAGE: (&str, &str) = ("origin", "https://app.example.com");
const EXPOSED: &str =
    "access-control-expose-headers: x-amzn-requestid,x-amzn-errortype,x-amzn-errormessage,date";

fn preflight(node: SocketAddr, path: &str) -> RawResponse {
    let request = [
        PAGE,
        ("access-control-request-method", "POST"),
        ("access-control-request-headers", "content-type,x-amz-target"),
    ];
    raw(node, "OPTIONS", path, &request, b"").unwrap()
}

#[test]
fn other_origins_are_served() {
    let cluster = TestCluster::start_enforcing(1, &[]);
    let node = cluster.addresses()[0];
    for path in ["/", "/000000000000/orders", "/any/path?with=query"] {
        let answer = preflight(node, path);
        assert_eq!((answer.status, answer.body.as_str()), (200, ""), "{answer:?}");
        for header in [
            "access-control-allow-origin: *",
            "access-control-allow-headers: content-type,x-amz-target",
            "access-control-allow-methods: post",
            "access-control-max-age: 172800",
            EXPOSED,
        ] {
            assert!(answer.head.contains(header), "no {header} in {answer:?}");
        }
    }
    let failure = raw(node, "POST", "/", &[PAGE], b"Action=MakeCoffee").unwrap();
    assert_eq!(failure.status, 400, "{failure:?}");
    for header in ["access-control-allow-origin: *", EXPOSED] {
        assert!(failure.head.contains(header), "no {header} in {failure:?}");
    }
}

#[test]
fn origins_can_be_named() {
    let cluster = TestCluster::start_enforcing(
        1,
        &["--cors-origins", "https://app.example.com,https://other.example.com"],
    );
    let node = cluster.addresses()[0];
    let own = preflight(node, "/");
    let allowed = "access-control-allow-origin: https://app.example.com\r\n";
    assert!(own.head.contains(allowed), "{own:?}");
    let stranger = [("origin", "https://evil.example.com")];
    let rejected = raw(node, "OPTIONS", "/", &stranger, b"").unwrap();
    assert!(!rejected.head.contains("access-control-allow-origin"), "{rejected:?}");
}

#[test]
fn a_node_that_is_not_ready_rejects_foreign_pages() {
    let mut cluster = TestCluster::describe_only(3);
    cluster.launch(0);
    let node = cluster.addresses()[0];
    let ask = |headers: &[(&str, &str)]| raw(node, "POST", "/", headers, b"").ok();
    let unready = poll::until(Duration::from_secs(60), "an answer", || ask(&[])).unwrap();
    assert_eq!(unready.status, 503, "{unready:?}");
    for header in [PAGE, ("x-millrace-outbound", "1")] {
        let rejected = ask(&[header]).unwrap();
        assert_eq!(rejected.status, 403, "{rejected:?}");
        assert!(!rejected.head.contains("access-control-allow-origin"), "{rejected:?}");
    }
}
