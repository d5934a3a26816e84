//! The first check of a request, on every HTTP port of a node and before any route.
//!
//! The gate rejects requests from a node's own HTTP client, so that a subscription's URL cannot
//! reach the cluster. It rejects plain HTTP where TLS is required. On a port that does not enforce
//! signatures, it also rejects foreign web pages, which could otherwise call a developer's local
//! node. CORS cannot do that: a simple request needs no preflight, and DNS rebinding makes a
//! request same-origin.
//!
//! The rules rest on what a page cannot change. A browser sends `Origin` with every request but a
//! GET or HEAD that is same-origin or unreadable. A page can hide its `Referer`, but not forge it.
//! It can change `Accept-Language`, but not remove it. In some browsers it can set `User-Agent`,
//! but only with `Origin` or on a same-origin request. `Sec-Fetch-*` goes only to loopback and to
//! HTTPS, so its absence proves nothing.

use std::net::IpAddr;

use api_wire::endpoint::{UrlHost, UrlScheme};
use api_wire::error::{self, ACCESS_DENIED, ApiError};
use http::Method;
use http::header::{
    ACCEPT_LANGUAGE, AsHeaderName, HOST, HeaderName, ORIGIN, REFERER, UPGRADE_INSECURE_REQUESTS,
    USER_AGENT,
};
use http::request::Parts;
use percent_encoding::percent_decode_str;

use crate::access::AccessMode;
use crate::config::{AllowedOrigins, HttpOptions, NodeConfig};
use crate::http_client::OUTBOUND_HEADER;

/// The actions of links that people open in a browser. Each link holds a secret.
const LINK_ACTIONS: [&str; 2] = ["ConfirmSubscription", "Unsubscribe"];

const FETCH_SITE: HeaderName = HeaderName::from_static("sec-fetch-site");

const FROM_A_NODE: &str = "A subscription or another destination cannot be a port of Millrace.";
const FOREIGN_PAGE: &str =
    "This page may not call Millrace. Add its origin to --cors-origins, or use --auth enforce.";
const FOREIGN_HOST: &str =
    "A browser must use localhost, an IP address, or a host in --public-url or --cors-origins.";
const ACTION_IN_LINK: &str =
    "Without --auth enforce, a link cannot call an action. Use fetch, an SDK or curl.";

/// Decides which requests may reach a port's routes.
#[derive(Clone, Debug)]
pub struct RequestGate {
    requires_tls: bool,
    pages: PagePolicy,
    /// The origins of `--cors-origins`.
    listed: Vec<String>,
    /// The host names that the operator has configured. An attacker cannot rebind them.
    names: Vec<String>,
}

/// Which web pages may call, and which may read responses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PagePolicy {
    All,
    /// All may call, because they must sign. Only the listed ones may read responses.
    ListedRead,
    /// Only the node's own pages, those on localhost, and the listed ones may call.
    Trusted,
}

impl RequestGate {
    /// The gate of the API port. `advertise` is the node's host name.
    pub fn new(http: &HttpOptions, mode: AccessMode, advertise: &str) -> RequestGate {
        let (pages, listed) = match (&http.origins, mode) {
            (AllowedOrigins::All, _) | (AllowedOrigins::Auto, AccessMode::Enforce) => {
                (PagePolicy::All, Vec::new())
            }
            (AllowedOrigins::Auto, _) => (PagePolicy::Trusted, Vec::new()),
            (AllowedOrigins::These(listed), AccessMode::Enforce) => {
                (PagePolicy::ListedRead, listed.clone())
            }
            (AllowedOrigins::These(listed), _) => (PagePolicy::Trusted, listed.clone()),
        };
        let urls = listed.iter().cloned().chain(http.public_url.as_ref().map(ToString::to_string));
        let names = urls.filter_map(|url| name_of(split_url(&url)?.1));
        let names = names.chain([advertise.to_ascii_lowercase()]).collect();
        RequestGate { requires_tls: http.tls.required, pages, listed, names }
    }

    /// The gate of a node's API port.
    pub fn of_api(config: &NodeConfig) -> RequestGate {
        RequestGate::new(&config.http, config.access.mode, &config.advertise)
    }

    /// The gate of a node's admin port. That port checks no signatures in any mode.
    pub fn of_admin(config: &NodeConfig) -> RequestGate {
        RequestGate {
            requires_tls: false,
            pages: PagePolicy::Trusted,
            ..RequestGate::of_api(config)
        }
    }

    /// Checks a request by its head.
    ///
    /// # Errors
    /// If the request must not reach any route.
    pub fn check(&self, head: &Parts) -> Result<(), ApiError> {
        let denied = |message: &'static str| ApiError::new(&ACCESS_DENIED, message);
        if head.headers.contains_key(OUTBOUND_HEADER) {
            return Err(denied(FROM_A_NODE));
        }
        if self.requires_tls && head.extensions.get::<UrlScheme>().is_none() {
            return Err(error::https_required());
        }
        if self.pages == PagePolicy::Trusted {
            return self.check_page(head).map_err(denied);
        }
        Ok(())
    }

    /// Whether the pages of all origins may read responses.
    pub(super) fn allows_all(&self) -> bool {
        self.pages == PagePolicy::All
    }

    /// Whether the pages of this origin may read responses, if not all may.
    pub(super) fn allows(&self, origin: &str) -> bool {
        let name = split_url(origin).and_then(|(_, host)| name_of(host));
        self.listed.iter().any(|listed| listed == origin)
            || self.pages == PagePolicy::Trusted && name.is_some_and(|name| is_local(&name))
    }

    fn check_page(&self, head: &Parts) -> Result<(), &'static str> {
        if let Some(origin) = header(head, ORIGIN) {
            return if self.trusts_page(origin, head) { Ok(()) } else { Err(FOREIGN_PAGE) };
        }
        if !may_be_browser(head) {
            return Ok(());
        }
        // Old browsers post forms without `Origin`.
        if !is_read(head) {
            return Err(FOREIGN_PAGE);
        }
        // The referrer does not count here, because a foreign server can redirect a trusted page.
        if has_action(head) {
            return Err(ACTION_IN_LINK);
        }
        if header(head, REFERER).is_some_and(|page| self.trusts_page(page, head)) {
            return Ok(());
        }
        if !self.trusts_host(host(head)) {
            return Err(FOREIGN_HOST);
        }
        // A foreign page can learn from a script or an image that it embeds, but not from a
        // navigation.
        let is_own = header(head, FETCH_SITE) == Some("same-origin");
        if is_own || is_navigation(head) || !has_browser_agent(head) {
            Ok(())
        } else {
            Err(FOREIGN_PAGE)
        }
    }

    fn trusts_page(&self, url: &str, head: &Parts) -> bool {
        split_url(url).is_some_and(|(origin, page_host)| {
            self.allows(origin) || page_host == host(head) && self.trusts_host(page_host)
        })
    }

    /// Whether an attacker cannot control this host's DNS. Nobody can register a name without a
    /// dot, such as a container's name. An IPv6 address has no dot either.
    fn trusts_host(&self, host: &str) -> bool {
        name_of(host).is_some_and(|name| {
            !name.contains('.')
                || is_local(&name)
                || name.parse::<IpAddr>().is_ok()
                || self.names.contains(&name)
        })
    }
}

/// Whether a request without `Origin` may come from a browser.
fn may_be_browser(head: &Parts) -> bool {
    if head.headers.contains_key(FETCH_SITE) {
        return true;
    }
    // Node.js sends a language and `Sec-Fetch-Mode`. A browser never sends `Sec-Fetch-Mode` without
    // `Sec-Fetch-Site`.
    head.headers.contains_key(ACCEPT_LANGUAGE)
        && !head.headers.contains_key("sec-fetch-mode")
        && (is_read(head) || has_browser_agent(head))
}

fn is_read(head: &Parts) -> bool {
    matches!(head.method, Method::GET | Method::HEAD)
}

fn has_browser_agent(head: &Parts) -> bool {
    header(head, USER_AGENT).is_some_and(|agent| agent.starts_with("Mozilla/"))
}

/// Whether the browser will show the response as a document.
fn is_navigation(head: &Parts) -> bool {
    match header(head, "sec-fetch-dest") {
        Some(destination) => destination == "document",
        None => head.headers.contains_key(UPGRADE_INSECURE_REQUESTS),
    }
}

/// Whether the URL calls an operation of the query protocol. No other GET changes anything.
fn has_action(head: &Parts) -> bool {
    let pairs = head.uri.query().unwrap_or_default().split('&');
    pairs.filter_map(|pair| pair.split_once('=')).any(|(name, value)| {
        percent_decode_str(name).eq("Action".bytes()) && !LINK_ACTIONS.contains(&value)
    })
}

/// A header's value. A value that is not ASCII counts as present and empty.
fn header(head: &Parts, name: impl AsHeaderName) -> Option<&str> {
    Some(head.headers.get(name)?.to_str().unwrap_or_default())
}

fn host(head: &Parts) -> &str {
    let authority = head.uri.authority().map(|authority| authority.as_str());
    authority.or_else(|| header(head, HOST)).unwrap_or_default()
}

/// The origin of a URL, and its host with any port.
fn split_url(url: &str) -> Option<(&str, &str)> {
    let (scheme, rest) = url.split_once("://")?;
    let host = rest.split('/').next()?;
    Some((url.get(..scheme.len() + "://".len() + host.len())?, host))
}

fn name_of(host: &str) -> Option<String> {
    Some(UrlHost::parse(host)?.name.to_ascii_lowercase())
}

fn is_local(name: &str) -> bool {
    let address = name.trim_matches(['[', ']']).parse::<IpAddr>();
    name == "localhost" || name.ends_with(".localhost") || address.is_ok_and(|ip| ip.is_loopback())
}
