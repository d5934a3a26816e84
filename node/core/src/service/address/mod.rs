//! Determines the base of the URLs that responses contain, such as queue URLs.
//!
//! A client will call such a URL, so the URL must work from where the client is. `--public-url` has
//! priority. Otherwise the base is the endpoint that the client used, according to a trusted
//! proxy's headers or the request's own host.

use api_wire::endpoint::{self, EndpointUrl, UrlHost, UrlScheme};
use api_wire::error::{self, ApiError};
use http::header::HOST;
use http::request::Parts;

use crate::config::NodeConfig;

/// How clients reach this node.
#[derive(Clone)]
pub struct PublicAddresses {
    public: Option<EndpointUrl>,
    trusts_forwarded: bool,
    /// The scheme of URLs in messages that the node initiates.
    scheme: UrlScheme,
    /// The host for clients that name none, as HTTP/1.0 allows.
    own: UrlHost,
}

/// A proxy's description of the original request.
#[derive(Default)]
struct Forwarded<'a> {
    scheme: Option<&'a str>,
    host: Option<&'a str>,
    port: Option<&'a str>,
    path: Option<&'a str>,
}

impl PublicAddresses {
    /// Takes the addresses from the node's configuration.
    pub fn new(config: &NodeConfig) -> PublicAddresses {
        let port = config.listen.rsplit(':').next();
        PublicAddresses {
            public: config.http.public_url.clone(),
            trusts_forwarded: config.http.trusts_forwarded,
            scheme: if config.http.tls.required { UrlScheme::Https } else { UrlScheme::Http },
            own: UrlHost {
                name: config.advertise.clone(),
                port: port.and_then(|port| port.parse().ok()),
            },
        }
    }

    /// The base of URLs in messages that the node initiates, where no request supplies one.
    pub fn own(&self) -> EndpointUrl {
        let own = || EndpointUrl::new(self.scheme, &self.own, "");
        self.public.clone().unwrap_or_else(own)
    }

    /// The endpoint that a client used.
    ///
    /// # Errors
    /// If the host or a trusted proxy's header is malformed.
    pub(super) fn endpoint(&self, head: &Parts) -> Result<EndpointUrl, ApiError> {
        if let Some(public) = &self.public {
            return Ok(public.clone());
        }
        let forwarded =
            if self.trusts_forwarded { Forwarded::of(head) } else { Forwarded::default() };
        let scheme = match forwarded.scheme {
            Some(name) => {
                UrlScheme::parse(name).ok_or_else(|| malformed("forwarded protocol", name))?
            }
            // Only TLS connections carry a scheme extension.
            None => head.extensions.get().copied().unwrap_or(UrlScheme::Http),
        };
        let mut host = match forwarded.host.or(host(head)?) {
            Some(host) => UrlHost::parse(host).ok_or_else(|| malformed("host", host))?,
            None => self.own.clone(),
        };
        if let (None, Some(port)) = (host.port, forwarded.port) {
            let number = port.parse().map_err(|_| malformed("forwarded port", port))?;
            host.port = Some(number).filter(|port| *port != scheme.default_port());
        } else if host.port.is_none() && !self.trusts_forwarded {
            // There is no proxy, so the client omitted the port that it connected to.
            host.port = self.own.port.filter(|port| *port != scheme.default_port());
        }
        let before = forwarded.path.unwrap_or("").trim_end_matches('/');
        if !endpoint::is_path(before) {
            return Err(malformed("forwarded prefix", before));
        }
        let path = format!("{before}{}", endpoint::path_of(head.uri.path()));
        Ok(EndpointUrl::new(scheme, &host, &path))
    }
}

/// The request's host: from the URI (HTTP/2 and proxy requests), or else from the header.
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
    /// `Forwarded` (RFC 7239) takes precedence over the older headers. With several proxies, the
    /// one closest to the client counts.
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
