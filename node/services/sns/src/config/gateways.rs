//! Services of others through which topics reach people, apps and functions.

use std::sync::Arc;

use crate::inbox::Inbox;

/// Where they are. What is missing cannot be subscribed.
#[derive(Clone, Debug, Default)]
pub struct Gateways {
    /// How emails are sent.
    pub mail: Option<Mail>,
    /// The URL that takes text messages.
    pub texts: Option<String>,
    /// Where emails and text messages go that have no gateway. Only `dev` has one.
    pub inbox: Option<Arc<Inbox>>,
    /// Where functions are invoked.
    pub functions: Vec<Functions>,
    /// How many calls a function gets at a time.
    pub function_calls: super::FunctionCalls,
    /// Firebase Cloud Messaging, if not Google's own address.
    pub fcm: Option<String>,
    /// The Apple Push Notification service, if not Apple's own addresses.
    pub apns: Option<String>,
}

/// How emails are sent.
#[derive(Clone, Debug)]
pub struct Mail {
    /// Such as `smtps://user:password@smtp.example.com`.
    pub url: String,
    /// The sender's address.
    pub from: String,
}

/// Where one function is invoked, or all that have no place of their own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Functions {
    /// The function's name; none for all others.
    pub name: Option<String>,
    /// A service with the Invoke API of Lambda. An URL with a path stands for one function.
    pub url: String,
}

impl Functions {
    /// Reads `[NAME=]URL`.
    pub fn parse(text: &str) -> Option<Functions> {
        let (name, url) = match text.split_once('=') {
            Some((name, url)) if !name.contains(':') => (Some(name.to_owned()), url),
            _ => (None, text),
        };
        is_http(url).then(|| Functions {
            name,
            url: url.trim_end_matches('/').to_owned(),
        })
    }
}

/// Whether a text is an address that HTTP can reach.
pub fn is_http(url: &str) -> bool {
    let uri: Option<http::Uri> = url.parse().ok();
    uri.is_some_and(|uri| {
        matches!(uri.scheme_str(), Some("http" | "https")) && uri.host().is_some()
    })
}

#[cfg(test)]
mod tests {
    use super::Functions;

    #[test]
    fn a_function_may_have_a_place_of_its_own() {
        let parse = |text: &str| Functions::parse(text).map(|found| (found.name, found.url));
        let url = "http://localhost:9000/2015-03-31/functions/function/invocations";
        let one = parse(&format!("orders={url}")).unwrap();
        assert_eq!(one, (Some("orders".to_owned()), url.to_owned()));
        let all = parse("http://localhost:9000/?a=b").unwrap();
        assert_eq!(all, (None, "http://localhost:9000/?a=b".to_owned()));
        assert_eq!(parse("orders"), None);
    }
}
