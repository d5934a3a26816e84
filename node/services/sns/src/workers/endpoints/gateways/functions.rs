//! Invokes functions through Lambda's Invoke API.

use api_sns::delivery_policy::Outcome;
use api_wire::foreign;
use bytes::Bytes;
use http::HeaderMap;
use http::header::{CONTENT_TYPE, HeaderValue};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use tokio::sync::OwnedSemaphorePermit;

use super::Sent;
use crate::config::{CallLimit, Gateways};

/// The part of a function's ARN that precedes its name.
const KIND: &str = "function:";

/// The URL that invokes a function, if the operator has configured one.
pub(crate) fn invoke_url(gateways: &Gateways, arn: &str) -> Option<String> {
    let (_, name) = arn.split_once(KIND)?;
    let (name, qualifier) = match name.split_once(':') {
        Some((name, qualifier)) => (name, Some(qualifier)),
        None => (name, None),
    };
    let mut all = gateways.functions.iter();
    let own = all.clone().find(|place| place.name.as_deref() == Some(name));
    let place = own.or_else(|| all.find(|place| place.name.is_none()))?;
    let has_path = place
        .url
        .split_once("://")
        .is_some_and(|(_, rest)| rest.contains('/'));
    if has_path {
        return Some(place.url.clone());
    }
    let name = utf8_percent_encode(name, NON_ALPHANUMERIC);
    let mut url = format!("{}/2015-03-31/functions/{name}/invocations", place.url);
    if let Some(qualifier) = qualifier {
        url.push_str("?Qualifier=");
        url.extend(utf8_percent_encode(qualifier, NON_ALPHANUMERIC));
    }
    Some(url)
}

impl super::Gateways {
    /// The operator's limit of calls to a function. All its versions share it.
    pub(in crate::workers::endpoints) fn call_limit(&self, arn: &str) -> Option<CallLimit> {
        let (_, name) = arn.split_once(KIND)?;
        let name = name.split(':').next()?;
        let url = invoke_url(&self.config, &format!("{KIND}{name}"))?;
        self.config.function_calls.of(name, url)
    }

    /// Invokes a function once. Lambda only queues the event. Emulators run the function first, and
    /// report its errors with the status 200.
    pub(super) async fn invoke(
        &self,
        url: String,
        event: Bytes,
        permit: Option<OwnedSemaphorePermit>,
    ) -> Sent {
        // The function keeps running if this node stops leading. So the call outlives its caller,
        // and holds the permit until the function has answered.
        let client = self.own.clone();
        let call = tokio::spawn(async move {
            let _permit = permit;
            client.post(&url, headers(), event).await
        });
        let answer = call.await.unwrap_or_else(|error| match error.try_into_panic() {
            Ok(panic) => std::panic::resume_unwind(panic),
            Err(error) => Err(error.to_string()),
        });
        let accepted = answer.as_ref().ok().filter(|answer| answer.status.is_success());
        match accepted.and_then(|answer| foreign::function_error(&answer.headers, &answer.body)) {
            Some(error) => Sent {
                is_function_error: true,
                ..Sent::new(Outcome::Retry, format!("the function failed: {error}"))
            },
            None => Sent::of_answer(answer),
        }
    }
}

/// Headers for an asynchronous invocation.
fn headers() -> HeaderMap {
    let mut headers = HeaderMap::new();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
    headers.insert("x-amz-invocation-type", HeaderValue::from_static("Event"));
    headers
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::Functions;

    #[test]
    fn a_function_is_invoked_at_its_own_place_or_at_that_of_all() {
        let of = |texts: &[&str]| Gateways {
            functions: texts.iter().filter_map(|text| Functions::parse(text)).collect(),
            ..Gateways::default()
        };
        let url = |gateways: &Gateways, name: &str| {
            let arn = format!("arn:aws:lambda:us-east-1:000000000000:function:{name}");
            invoke_url(gateways, &arn)
        };
        let gateways = of(&["http://all:3001", "one=http://one:9000/a/path"]);
        assert_eq!(url(&gateways, "one").as_deref(), Some("http://one:9000/a/path"));
        let other = "http://all:3001/2015-03-31/functions/other/invocations";
        assert_eq!(url(&gateways, "other").as_deref(), Some(other));
        let version = format!("{other}?Qualifier=7");
        assert_eq!(url(&gateways, "other:7"), Some(version));
        assert_eq!(url(&of(&["one=http://one"]), "other"), None);
    }
}
