//! The destinations that are servers outside the cluster: HTTP endpoints and OpenSearch.

use api_wire::error::ApiError;
use api_wire::foreign::UserPassword;
use http::Uri;
use serde_json::Value;

use super::CLUSTER;
use super::members::{items, required, retry_seconds, text};
use crate::errors::ensure;
use crate::settings::{EndpointDestination, SearchIndex};

/// What descriptions show instead of a password.
const HIDDEN: &str = "****";

pub(super) fn http(all: &Value) -> Result<EndpointDestination, ApiError> {
    let (own, request) = (&all["EndpointConfiguration"], &all["RequestConfiguration"]);
    let (url, access_key) = (required(own, "Url")?, text(&own["AccessKey"]));
    ensure(
        parse(&url).is_some() && user_info(&url).is_none(),
        "The endpoint's Url must have a host, and no user name or password.",
    )?;
    ensure(
        !access_key.as_ref().is_some_and(|key| key.contains(char::is_control)),
        "AccessKey contains a control character.",
    )?;
    let attributes = items(&request["CommonAttributes"]).map(|pair| {
        ["AttributeName", "AttributeValue"].map(|name| text(&pair[name]).unwrap_or_default()).into()
    });
    Ok(EndpointDestination {
        url,
        access_key,
        gzip: request["ContentEncoding"] == "GZIP",
        attributes: attributes.collect(),
        retry_seconds: retry_seconds(all),
        index: None,
    })
}

/// AWS signs its requests with the role, which only its own domains can verify. So a cluster's user
/// and password are part of its URL, and are sent as Basic authentication.
pub(super) fn open_search(all: &Value) -> Result<EndpointDestination, ApiError> {
    ensure(
        all["DomainARN"].is_null(),
        "DomainARN is not supported. Set ClusterEndpoint to the URL of your OpenSearch cluster.",
    )?;
    ensure(
        text(&all["TypeName"]).is_none_or(|name| name == "_doc"),
        "TypeName must be empty, because OpenSearch has no mapping types.",
    )?;
    required(all, "RoleARN")?;
    let given = required(all, CLUSTER)?;
    let url = match user_info(&given) {
        Some(both) => given.replacen(&format!("{both}@"), "", 1),
        None => given.clone(),
    };
    // A password with a slash would otherwise count as a path, and be shown.
    let uri = parse(&given).filter(|_| !url.contains(['@', '?', '#']));
    ensure(
        uri.is_some(),
        "ClusterEndpoint must be a URL with a host and no query. Percent-encode its password.",
    )?;
    ensure(
        user_info(&given).is_none() || hide_password(&given) != given,
        "ClusterEndpoint has a hidden password. A new URL needs the password again.",
    )?;
    let basic = uri.and_then(|uri| UserPassword::of(&uri)?.basic());
    Ok(EndpointDestination {
        url: url.trim_end_matches('/').to_owned(),
        access_key: basic.and_then(|header| Some(header.to_str().ok()?.to_owned())),
        retry_seconds: retry_seconds(all),
        index: Some(index(all)?),
        ..EndpointDestination::default()
    })
}

fn index(all: &Value) -> Result<SearchIndex, ApiError> {
    let name = required(all, "IndexName")?;
    // OpenSearch would replace `<a-{now}>` by its own time, which differs between attempts.
    let is_invalid =
        |c: char| c.is_uppercase() || c.is_whitespace() || r#"\/*?"<>|,#:"#.contains(c);
    ensure(
        !name.contains(is_invalid) && !name.starts_with(['_', '-', '+']),
        r#"IndexName must be lower case, not start with _ - +, and have no space or \/*?"<>|,#:"#,
    )?;
    let rotation = match all["IndexRotationPeriod"].as_str() {
        Some("OneHour") => "-yyyy-MM-dd-HH",
        Some("OneDay") => "-yyyy-MM-dd",
        // As on AWS, weeks begin on Sunday, and belong to the year of their Saturday.
        Some("OneWeek") => "-YYYY-'w'ww",
        Some("OneMonth") => "-yyyy-MM",
        _ => "",
    };
    let has_ids = all["DocumentIdOptions"]["DefaultDocumentIdFormat"] != "NO_DOCUMENT_ID";
    Ok(SearchIndex { name, rotation: rotation.to_owned(), has_ids })
}

/// A URL as descriptions show it. A user name without a password is hidden, too.
pub(super) fn hide_password(url: &str) -> String {
    let Some(both) = user_info(url) else {
        return url.to_owned();
    };
    let user = both.split_once(':').map(|(user, _)| format!("{user}:")).unwrap_or_default();
    url.replacen(&format!("{both}@"), &format!("{user}{HIDDEN}@"), 1)
}

/// The scheme, host and port of a URL without credentials. Its path may hold a secret.
pub(super) fn origin(url: &str) -> String {
    let scheme = url.split(':').next().unwrap_or_default();
    format!("{scheme}://{}", authority(url))
}

fn parse(url: &str) -> Option<Uri> {
    let uri: Uri = url.parse().ok()?;
    (uri.scheme().is_some() && !uri.host()?.is_empty()).then_some(uri)
}

/// The `user:password` of a URL.
fn user_info(url: &str) -> Option<&str> {
    Some(authority(url).rsplit_once('@')?.0)
}

fn authority(url: &str) -> &str {
    let rest = url.split_once("://").map_or("", |(_, rest)| rest);
    rest.split(['/', '?', '#']).next().unwrap_or_default()
}
