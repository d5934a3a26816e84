//! The one place that knows what addresses in answers begin with, such as those of queues.

use api_wire::endpoint::{self, Endpoint, Host, Scheme};
use api_wire::error::{self, ApiError};
use http::header::HOST;
use http::request::Parts;

use crate::config::Config;

/// How clients reach this node.
pub struct Addresses {
    public: Option<Endpoint>,
    trusts_forwarded: bool,
    /// For those to whom the node speaks first.
    scheme: Scheme,
    /// For clients that do not say which host they mean, as HTTP/1.0 allows.
    own: Host,
}

/// What a proxy says of the request that it had.
#[derive(Default)]
struct Forwarded<'a> {
    scheme: Option<&'a str>,
    host: Option<&'a str>,
    port: Option<&'a str>,
    path: Option<&'a str>,
}

impl Addresses {
    /// As the node was told.
    pub fn new(config: &Config) -> Addresses {
        let port = config.listen.rsplit(':').next();
        Addresses {
            public: config.http.public_url.clone(),
            trusts_forwarded: config.http.trusts_forwarded,
            scheme: match config.http.tls.required {
                true => Scheme::Https,
                false => Scheme::Http,
            },
            own: Host {
                name: config.advertise.clone(),
                port: port.and_then(|port| port.parse().ok()),
            },
        }
    }

    /// The endpoint for those to whom the node speaks first.
    pub fn own(&self) -> Endpoint {
        let own = || Endpoint::new(self.scheme, &self.own, "");
        self.public.clone().unwrap_or_else(own)
    }

    /// The endpoint that a client used.
    ///
    /// # Errors
    /// If a host, or what a trusted proxy says, is malformed.
    pub(super) fn endpoint(&self, head: &Parts) -> Result<Endpoint, ApiError> {
        if let Some(public) = &self.public {
            return Ok(public.clone());
        }
        let forwarded = match self.trusts_forwarded {
            true => Forwarded::of(head),
            false => Forwarded::default(),
        };
        let scheme = match forwarded.scheme {
            Some(name) => {
                Scheme::parse(name).ok_or_else(|| malformed("forwarded protocol", name))?
            }
            // Only connections over TLS say what they are.
            None => head.extensions.get().copied().unwrap_or(Scheme::Http),
        };
        let mut host = match forwarded.host.or(host(head)?) {
            Some(host) => Host::parse(host).ok_or_else(|| malformed("host", host))?,
            None => self.own.clone(),
        };
        if let (None, Some(port)) = (host.port, forwarded.port) {
            let number = port.parse().map_err(|_| malformed("forwarded port", port))?;
            host.port = Some(number).filter(|port| *port != scheme.default_port());
        } else if host.port.is_none() && !self.trusts_forwarded {
            // No proxy stands between: the client has left out the port that it connected to.
            host.port = self.own.port.filter(|port| *port != scheme.default_port());
        }
        let before = forwarded.path.unwrap_or("").trim_end_matches('/');
        if !endpoint::is_path(before) {
            return Err(malformed("forwarded prefix", before));
        }
        let path = format!("{before}{}", endpoint::path_of(head.uri.path()));
        Ok(Endpoint::new(scheme, &host, &path))
    }
}

/// The host that a request names: its URI, in HTTP/2 and to proxies, or else its header.
fn host(head: &Parts) -> Result<Option<&str>, ApiError> {
    if let Some(authority) = head.uri.authority() {
        return Ok(Some(authority.as_str()));
    }
    let mut hosts = head.headers.get_all(HOST).iter();
    let Some(host) = hosts.next() else {
        return Ok(None);
    };
    match host.to_str() {
        Ok(text) if hosts.next().is_none() => Ok(Some(text)),
        _ => Err(malformed("host", &String::from_utf8_lossy(host.as_bytes()))),
    }
}

impl<'a> Forwarded<'a> {
    /// `Forwarded` (RFC 7239) comes before the older headers. Of several proxies the first one
    /// counts, to which the client spoke.
    fn of(head: &'a Parts) -> Forwarded<'a> {
        let header = |name: &str| {
            let text = head.headers.get(name)?.to_str().ok()?;
            let first = text.split(',').next()?.trim();
            (!first.is_empty()).then_some(first)
        };
        let standard = header("forwarded").unwrap_or("");
        let parameter = |wanted: &str| {
            let mut pairs = standard.split(';').filter_map(|pair| pair.split_once('='));
            let (_, value) = pairs.find(|(name, _)| name.trim().eq_ignore_ascii_case(wanted))?;
            Some(value.trim().trim_matches('"'))
        };
        Forwarded {
            scheme: parameter("proto").or_else(|| header("x-forwarded-proto")),
            host: parameter("host").or_else(|| header("x-forwarded-host")),
            port: header("x-forwarded-port"),
            path: header("x-forwarded-prefix"),
        }
    }
}

fn malformed(what: &str, value: &str) -> ApiError {
    let message = format!("The request's {what} is malformed: {value}");
    ApiError::new(&error::MALFORMED_HTTP_REQUEST, message)
}

#[cfg(test)]
mod tests;
