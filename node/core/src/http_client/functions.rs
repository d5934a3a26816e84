//! Invokes functions that run outside the cluster, at URLs that the operator has configured.
//!
//! Such a URL speaks the Invoke API, as a local function emulator does. This file maps a function's
//! ARN to its URL, and limits the concurrent calls to each function.

use std::collections::BTreeMap;
use std::num::NonZeroU16;
use std::sync::{Arc, Weak};

use bytes::Bytes;
use http::header::{CONTENT_TYPE, HeaderMap, HeaderValue};
use parking_lot::Mutex;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::{EndpointResponse, HttpClient, ResponseLimits, is_http};

/// The part of a function's ARN that precedes its name.
const KIND: &str = "function:";

/// The endpoints of functions, their concurrency limits, and the calls in progress. Clones share
/// the calls, so a limit covers all services, and all nodes of `millrace dev`.
#[derive(Clone, Debug, Default)]
pub struct FunctionEndpoints {
    /// URLs by function name. `None` is the default for all other functions.
    endpoints: BTreeMap<Option<String>, String>,
    /// Concurrency limits by function name. `None` is the default.
    limits: BTreeMap<Option<String>, NonZeroU16>,
    /// Permits by function URL.
    running: Arc<Mutex<BTreeMap<String, Weak<Semaphore>>>>,
}

/// The limit of one function, for all its callers together.
pub struct CallLimit {
    /// Maximum concurrent calls.
    pub max: usize,
    /// One permit for each call.
    pub permits: Arc<Semaphore>,
}

/// Lambda's `InvocationType`.
#[derive(Clone, Copy, Debug)]
pub enum InvocationMode {
    /// The event is only queued. An emulator may run the function before it answers.
    Event,
    /// The answer is the function's result.
    RequestResponse(ResponseLimits),
}

impl FunctionEndpoints {
    /// Adds an endpoint of the form `[NAME=]URL`. Returns `None` if it is malformed.
    /// A URL with a path addresses a single function.
    pub fn add_endpoint(&mut self, endpoint: &str) -> Option<()> {
        let (name, url) = match endpoint.split_once('=') {
            Some((name, url)) if !name.contains(':') => (Some(name.to_owned()), url),
            _ => (None, endpoint),
        };
        let url = is_http(url).then(|| url.trim_end_matches('/').to_owned())?;
        self.endpoints.entry(name).or_insert(url);
        Some(())
    }

    /// Adds a limit of the form `[NAME=]CALLS`. Returns `None` if it is malformed.
    pub fn add_limit(&mut self, limit: &str) -> Option<()> {
        let (name, calls) = match limit.split_once('=') {
            Some(("", _)) => return None,
            Some((name, calls)) => (Some(name.to_owned()), calls),
            None => (None, limit),
        };
        self.limits.insert(name, calls.parse().ok()?);
        Some(())
    }

    /// Whether there is no endpoint.
    pub fn is_empty(&self) -> bool {
        self.endpoints.is_empty()
    }

    /// The URL that invokes a function, if it has an endpoint.
    pub fn url(&self, arn: &str) -> Option<String> {
        let (_, name) = arn.split_once(KIND)?;
        let (name, qualifier) = match name.split_once(':') {
            Some((name, qualifier)) => (name, Some(qualifier)),
            None => (name, None),
        };
        let endpoint = own_or_default(&self.endpoints, name)?;
        if endpoint.split_once("://")?.1.contains('/') {
            return Some(endpoint.clone());
        }
        let name = utf8_percent_encode(name, NON_ALPHANUMERIC);
        let mut url = format!("{endpoint}/2015-03-31/functions/{name}/invocations");
        if let Some(qualifier) = qualifier {
            url.push_str("?Qualifier=");
            url.extend(utf8_percent_encode(qualifier, NON_ALPHANUMERIC));
        }
        Some(url)
    }

    /// The limit of a function. Its versions share the permits, as do names with the same URL.
    pub fn limit(&self, arn: &str) -> Option<CallLimit> {
        let name = arn.split_once(KIND)?.1.split(':').next()?;
        let url = self.url(&format!("{KIND}{name}"))?;
        let max = usize::from(own_or_default(&self.limits, name)?.get());
        let mut running = self.running.lock();
        let permits = running.get(&url).and_then(Weak::upgrade).unwrap_or_else(|| {
            let permits = Arc::new(Semaphore::new(max));
            running.retain(|_, permits| permits.strong_count() > 0);
            running.insert(url, Arc::downgrade(&permits));
            permits
        });
        Some(CallLimit { max, permits })
    }
}

impl HttpClient {
    /// Invokes a function once. `permit` is set for a function with a concurrency limit.
    ///
    /// # Errors
    /// If there is no response, with a human-readable reason.
    pub async fn invoke(
        &self,
        url: String,
        invocation: InvocationMode,
        event: Bytes,
        permit: Option<OwnedSemaphorePermit>,
    ) -> Result<EndpointResponse, String> {
        let (kind, limits) = match invocation {
            InvocationMode::Event => ("Event", ResponseLimits::DEFAULT),
            InvocationMode::RequestResponse(limits) => ("RequestResponse", limits),
        };
        let mut headers = HeaderMap::new();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
        headers.insert("x-amz-invocation-type", HeaderValue::from_static(kind));
        // The function keeps running if this node stops leading. So the call outlives its caller,
        // and holds the permit until the function has answered.
        let client = self.clone();
        let call = tokio::spawn(async move {
            let _permit = permit;
            client.post_within(&url, headers, event, limits).await
        });
        call.await.unwrap_or_else(|error| match error.try_into_panic() {
            Ok(panic) => std::panic::resume_unwind(panic),
            Err(error) => Err(error.to_string()),
        })
    }
}

fn own_or_default<'a, T>(by_name: &'a BTreeMap<Option<String>, T>, name: &str) -> Option<&'a T> {
    by_name.get(&Some(name.to_owned())).or_else(|| by_name.get(&None))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn arn(name: &str) -> String {
        format!("arn:aws:lambda:us-east-1:000000000000:function:{name}")
    }

    #[test]
    fn a_function_has_its_own_endpoint_or_the_default() {
        let mut functions = FunctionEndpoints::default();
        assert_eq!(functions.add_endpoint("orders"), None);
        functions.add_endpoint("one=http://one:9000/a/path").unwrap();
        assert_eq!(functions.url(&arn("other")), None);
        functions.add_endpoint("http://all:3001/").unwrap();
        assert_eq!(functions.url(&arn("one")).unwrap(), "http://one:9000/a/path");
        let other = "http://all:3001/2015-03-31/functions/other/invocations";
        assert_eq!(functions.url(&arn("other")).unwrap(), other);
        assert_eq!(functions.url(&arn("other:7")), Some(format!("{other}?Qualifier=7")));

        let mut functions = FunctionEndpoints::default();
        functions.add_endpoint("http://all/?a=b").unwrap();
        assert_eq!(functions.url(&arn("other")).unwrap(), "http://all/?a=b");
    }

    #[test]
    fn a_function_has_its_own_limit_or_the_default() {
        let mut functions = FunctionEndpoints::default();
        functions.add_endpoint("http://all").unwrap();
        for limit in ["0", "many", "orders=", "-1"] {
            assert_eq!(functions.add_limit(limit), None);
        }
        functions.add_limit("orders=4").unwrap();
        assert!(functions.limit(&arn("other")).is_none());
        functions.add_limit("1").unwrap();
        assert_eq!(functions.limit(&arn("orders")).unwrap().max, 4);
        let other = functions.limit(&arn("other")).unwrap();
        let _call = other.permits.try_acquire().unwrap();
        let again = functions.clone().limit(&arn("other:7")).unwrap();
        assert_eq!((again.max, again.permits.available_permits()), (1, 0));
    }
}
