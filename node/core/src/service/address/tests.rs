//! Tests which base URL a client gets for given request headers: directly, over TLS, behind a
//! proxy, and with a public URL. Malformed headers must be rejected.
//!
use http::Request;

use super::*;

fn addresses(trusts_forwarded: bool) -> PublicAddresses {
    PublicAddresses {
        public: None,
        trusts_forwarded,
        scheme: UrlScheme::Http,
        own: UrlHost { name: "node-1".to_owned(), port: Some(4566) },
    }
}

fn head(uri: &str, headers: &[(&str, &str)]) -> Parts {
    let request = headers
        .iter()
        .fold(Request::post(uri), |request, (name, value)| request.header(*name, *value));
    request.body(()).unwrap().into_parts().0
}

#[track_caller]
fn check(addresses: &PublicAddresses, uri: &str, headers: &[(&str, &str)], expected: &str) {
    let endpoint = addresses.endpoint(&head(uri, headers)).unwrap();
    assert_eq!(endpoint.to_string(), expected, "{uri} {headers:?}");
}

#[test]
fn clients_get_what_they_used() {
    let direct = addresses(false);
    for (host, endpoint) in [
        ("localhost:4566", "http://localhost:4566"),
        ("10.0.0.7:80", "http://10.0.0.7:80"),
        ("[::1]:4566", "http://[::1]:4566"),
        // Some programs leave the port out.
        ("localhost", "http://localhost:4566"),
    ] {
        check(&direct, "/", &[("host", host)], endpoint);
    }
    check(&direct, "/", &[], "http://node-1:4566");
    // HTTP/2 has the host in the URI.
    check(&direct, "http://queues:4566/", &[], "http://queues:4566");
    let host = ("host", "queues:4566");
    check(&direct, "/a/b/", &[host], "http://queues:4566/a/b");
    check(&direct, "/a/000000000000/orders", &[host], "http://queues:4566/a");
    let spoofed = [host, ("x-forwarded-proto", "https"), ("forwarded", "host=evil")];
    check(&direct, "/", &spoofed, "http://queues:4566");
}

#[test]
fn who_came_over_tls_gets_https() {
    let endpoint = |trusts, headers: &[(&str, &str)]| {
        let mut head = head("/", headers);
        head.extensions.insert(UrlScheme::Https);
        addresses(trusts).endpoint(&head).unwrap().to_string()
    };
    let host = ("host", "queues:4566");
    assert_eq!(endpoint(false, &[host]), "https://queues:4566");
    assert_eq!(endpoint(false, &[("host", "queues")]), "https://queues:4566");
    assert_eq!(endpoint(true, &[host]), "https://queues:4566");
    // A proxy may use TLS to the node although its client used plain HTTP.
    let forwarded = ("x-forwarded-proto", "http");
    assert_eq!(endpoint(true, &[host, forwarded]), "http://queues:4566");
}

#[test]
fn a_trusted_proxy_says_what_they_used() {
    let trusting = addresses(true);
    let host = ("host", "queues.example.com");
    for (headers, endpoint) in [
        // Behind a proxy, a host without a port means the scheme's default port.
        (&[][..], "http://queues.example.com"),
        (&[("x-forwarded-proto", "https")], "https://queues.example.com"),
        (
            &[("x-forwarded-proto", "https"), ("x-forwarded-port", "443")],
            "https://queues.example.com",
        ),
        (
            &[("x-forwarded-proto", "https"), ("x-forwarded-port", "8443")],
            "https://queues.example.com:8443",
        ),
        (
            &[("x-forwarded-host", "outside:8443, inside"), ("x-forwarded-port", "80")],
            "http://outside:8443",
        ),
        (&[("x-forwarded-prefix", "/queues/")], "http://queues.example.com/queues"),
        (
            &[(
                "forwarded",
                "for=10.0.0.1;Proto=https;host=\"outside:8443\", for=10.0.0.2;host=inside",
            )],
            "https://outside:8443",
        ),
    ] {
        check(&trusting, "/", &[&[host], headers].concat(), endpoint);
    }
}

#[test]
fn the_public_url_comes_before_all() {
    let public = PublicAddresses {
        public: EndpointUrl::parse("https://queues.example.com/aws"),
        ..addresses(true)
    };
    let headers = [("host", "inside"), ("x-forwarded-host", "outside")];
    check(&public, "/aws/", &headers, "https://queues.example.com/aws");
}

#[test]
fn what_is_malformed_is_rejected() {
    let rejected = |trusts: bool, headers: &[(&str, &str)]| {
        let error = addresses(trusts).endpoint(&head("/", headers)).unwrap_err();
        assert!(error.is(&error::MALFORMED_HTTP_REQUEST), "{error}");
    };
    for host in ["a b", "\"><script>", "user@queues", "queues:port", "queues/path", ""] {
        rejected(false, &[("host", host)]);
    }
    rejected(false, &[("host", "one"), ("host", "another")]);
    let host = ("host", "queues");
    rejected(true, &[host, ("x-forwarded-proto", "gopher")]);
    rejected(true, &[host, ("x-forwarded-port", "many")]);
    rejected(true, &[host, ("x-forwarded-host", "a b")]);
    rejected(true, &[host, ("x-forwarded-prefix", "no slash")]);
}
