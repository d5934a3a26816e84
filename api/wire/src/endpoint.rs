//! The base URL at which clients reach the service. Every address in a response starts with it.

use std::fmt;
use std::net::Ipv6Addr;

use crate::types::{AccountId, Region};

/// The path segment before a region. It distinguishes a region from an account name.
pub const REGION_MARK: &str = "queue";

/// A URL without a slash at its end, such as `http://localhost:4566` or
/// `https://example.com/queues`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndpointUrl(String);

/// The URL scheme that clients use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UrlScheme {
    /// Plain HTTP.
    Http,
    /// HTTP over TLS.
    Https,
}

impl UrlScheme {
    /// The scheme of that name, in any letter case.
    pub fn parse(name: &str) -> Option<UrlScheme> {
        match name.to_ascii_lowercase().as_str() {
            "http" => Some(UrlScheme::Http),
            "https" => Some(UrlScheme::Https),
            _ => None,
        }
    }

    fn name(self) -> &'static str {
        match self {
            UrlScheme::Http => "http",
            UrlScheme::Https => "https",
        }
    }

    /// The port that URLs of this scheme leave out.
    pub fn default_port(self) -> u16 {
        match self {
            UrlScheme::Http => 80,
            UrlScheme::Https => 443,
        }
    }
}

/// A host as URLs spell it, with its port if one was given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UrlHost {
    /// A name, an IPv4 address, or an IPv6 address in brackets.
    pub name: String,
    /// Absent where the client relied on the scheme's default port.
    pub port: Option<u16>,
}

impl UrlHost {
    /// Reads `name`, `name:port` or `[address]:port`, as a Host header has it.
    pub fn parse(text: &str) -> Option<UrlHost> {
        let (name, port) = match text.rsplit_once(':') {
            Some((name, port)) if !port.ends_with(']') => (name, Some(port)),
            _ => (text, None),
        };
        let is_port = |port: &str| !port.is_empty() && port.bytes().all(|b| b.is_ascii_digit());
        let port = match port {
            Some(port) if is_port(port) => Some(port.parse().ok()?),
            Some(_) => return None,
            None => None,
        };
        let address = name.strip_prefix('[').and_then(|name| name.strip_suffix(']'));
        let is_valid = match address {
            Some(address) => address.parse::<Ipv6Addr>().is_ok(),
            None => !name.is_empty() && name.bytes().all(is_host_byte),
        };
        is_valid.then(|| UrlHost { name: name.to_owned(), port })
    }
}

/// Names of hosts have letters, digits, hyphens and dots; those of containers often underscores,
/// too.
fn is_host_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'.' | b'_')
}

impl EndpointUrl {
    /// Builds an endpoint. `path` is the prefix between the host and a resource's own path.
    pub fn new(scheme: UrlScheme, host: &UrlHost, path: &str) -> EndpointUrl {
        let (scheme, name, path) = (scheme.name(), &host.name, path.trim_end_matches('/'));
        EndpointUrl(match host.port {
            Some(port) => format!("{scheme}://{name}:{port}{path}"),
            None => format!("{scheme}://{name}{path}"),
        })
    }

    /// Reads an `http` or `https` URL without a query.
    pub fn parse(url: &str) -> Option<EndpointUrl> {
        let (scheme, rest) = url.split_once("://")?;
        let (host, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        is_path(path).then_some(())?;
        Some(EndpointUrl::new(UrlScheme::parse(scheme)?, &UrlHost::parse(host)?, path))
    }
}

/// Whether this is a valid endpoint path: empty, or `/` followed by characters that need no
/// escaping.
pub fn is_path(path: &str) -> bool {
    let is_plain = |b: u8| b.is_ascii_alphanumeric() || b"/-._~%+@:".contains(&b);
    path.is_empty() || (path.starts_with('/') && path.bytes().all(is_plain))
}

/// The part of a request's path that belongs to the endpoint: all but a resource's own
/// `/<account>/<name>`.
pub fn path_of(path: &str) -> &str {
    let path = path.trim_end_matches('/');
    let resource = path.rsplit_once('/').and_then(|(path, _name)| path.rsplit_once('/'));
    match resource {
        Some((before, account)) if AccountId::parse(account).is_some() => without_region(before),
        _ => path,
    }
}

/// Strips the region, if any, from the end of a queue's path prefix.
fn without_region(path: &str) -> &str {
    let region = path.rsplit_once('/');
    let region = region.filter(|(_, region)| Region::parse(region).is_some());
    let before = region.and_then(|(before, _)| before.strip_suffix(REGION_MARK)?.strip_suffix('/'));
    before.unwrap_or(path)
}

impl fmt::Display for EndpointUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hosts_are_read_or_rejected() {
        let parts = |text| UrlHost::parse(text).map(|host| (host.name, host.port));
        for (text, name, port) in [
            ("localhost", "localhost", None),
            ("my_queues.example.com:4566", "my_queues.example.com", Some(4566)),
            ("10.0.0.1:80", "10.0.0.1", Some(80)),
            ("[::1]", "[::1]", None),
            ("[fe80::1]:4566", "[fe80::1]", Some(4566)),
        ] {
            assert_eq!(parts(text), Some((name.to_owned(), port)), "{text}");
        }
        for text in [
            "", ":80", "a:", "a:b", "a:+1", "a:65536", "a b", "a/b", "u@a", "a\"", "<a>", "::1",
            "[::1", "[a]", "é",
        ] {
            assert_eq!(parts(text), None, "{text}");
        }
    }

    #[test]
    fn endpoints_are_urls_without_a_query() {
        let text = |url| EndpointUrl::parse(url).map(|endpoint| endpoint.to_string());
        for (url, endpoint) in [
            ("https://example.com", "https://example.com"),
            ("HTTP://example.com:8080/", "http://example.com:8080"),
            ("https://example.com/a/b/", "https://example.com/a/b"),
        ] {
            assert_eq!(text(url).as_deref(), Some(endpoint));
        }
        for url in [
            "example.com",
            "ftp://example.com",
            "https://",
            "https://a/?b",
            "https://a/b c",
            "https://a?b",
        ] {
            assert_eq!(text(url), None, "{url}");
        }
    }

    #[test]
    fn a_resource_path_is_no_part_of_the_endpoint() {
        for (path, endpoint) in [
            ("/", ""),
            ("", ""),
            ("/000000000000/orders", ""),
            ("/queues/000000000000/orders/", "/queues"),
            ("/queues/", "/queues"),
            ("/queue/us-west-2/000000000000/orders", ""),
            ("/queues/queue/us-west-2/000000000000/orders", "/queues"),
            ("/a/b", "/a/b"),
        ] {
            assert_eq!(path_of(path), endpoint, "{path}");
        }
    }
}
