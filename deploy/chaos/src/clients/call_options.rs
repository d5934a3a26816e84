//! What each call has of its own, whatever its service: whom it asks, how often, and how long it
//! waits. Each SDK has a configuration type of its own, which is made from it.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use aws_sdk_sqs::config::endpoint::{Endpoint, EndpointFuture};
use aws_sdk_sqs::config::interceptors::BeforeTransmitInterceptorContextRef;
use aws_sdk_sqs::config::retry::RetryConfig;
use aws_sdk_sqs::config::timeout::TimeoutConfig;
use aws_sdk_sqs::config::{ConfigBag, Intercept, RuntimeComponents};
use aws_sdk_sqs::error::BoxError;
use sim_tests::services::CallStyle;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);

/// The terms of one call.
pub(super) struct CallOptions {
    /// What it was made from, for a service without an SDK here.
    pub(super) style: CallStyle,
    retries: RetryConfig,
    timeouts: TimeoutConfig,
    pub(super) endpoints: EndpointRotation,
    /// How often the SDK has tried.
    pub(super) attempts: AttemptCounter,
}

impl CallOptions {
    /// Those of a manner, for a call that may wait so long on purpose.
    pub(super) fn new(
        style: &CallStyle,
        wait: Duration,
        endpoints: EndpointRotation,
    ) -> CallOptions {
        CallOptions {
            style: *style,
            retries: RetryConfig::standard()
                .with_max_attempts(style.attempts as u32)
                .with_max_backoff(Duration::from_millis(style.pause_max_ms)),
            timeouts: TimeoutConfig::builder()
                .connect_timeout(CONNECT_TIMEOUT.min(style.timeout))
                .operation_attempt_timeout(style.timeout + wait)
                .build(),
            endpoints,
            attempts: AttemptCounter::default(),
        }
    }
}

impl From<CallOptions> for aws_sdk_sqs::config::Builder {
    fn from(terms: CallOptions) -> Self {
        aws_sdk_sqs::Config::builder()
            .retry_config(terms.retries)
            .timeout_config(terms.timeouts)
            .endpoint_resolver(terms.endpoints)
            .interceptor(terms.attempts)
    }
}

impl From<CallOptions> for aws_sdk_sns::config::Builder {
    fn from(terms: CallOptions) -> Self {
        aws_sdk_sns::Config::builder()
            .retry_config(terms.retries)
            .timeout_config(terms.timeouts)
            .endpoint_resolver(terms.endpoints)
            .interceptor(terms.attempts)
    }
}

/// Sends each attempt of a call to the next of several endpoints, so that none is asked twice while
/// there is another one. It knows nothing of their health.
#[derive(Debug)]
pub(super) struct EndpointRotation {
    all: Vec<String>,
    next: AtomicUsize,
}

impl EndpointRotation {
    /// Begins with the one at this place.
    pub(super) fn new(all: &[String], first: usize) -> EndpointRotation {
        EndpointRotation { all: all.to_vec(), next: AtomicUsize::new(first) }
    }

    /// The URL for the next attempt.
    pub(super) fn url(&self) -> &str {
        &self.all[self.next.fetch_add(1, Ordering::Relaxed) % self.all.len()]
    }

    fn next(&self) -> EndpointFuture<'_> {
        EndpointFuture::ready(Ok(Endpoint::builder().url(self.url().to_owned()).build()))
    }
}

impl aws_sdk_sqs::config::endpoint::ResolveEndpoint for EndpointRotation {
    fn resolve_endpoint<'a>(
        &'a self,
        _: &'a aws_sdk_sqs::config::endpoint::Params,
    ) -> EndpointFuture<'a> {
        self.next()
    }
}

impl aws_sdk_sns::config::endpoint::ResolveEndpoint for EndpointRotation {
    fn resolve_endpoint<'a>(
        &'a self,
        _: &'a aws_sdk_sns::config::endpoint::Params,
    ) -> EndpointFuture<'a> {
        self.next()
    }
}

/// Counts how often the SDK tries.
#[derive(Clone, Debug, Default)]
pub(super) struct AttemptCounter(Arc<AtomicUsize>);

impl AttemptCounter {
    /// Counts another one.
    pub(super) fn add(&self) {
        self.0.fetch_add(1, Ordering::Relaxed);
    }

    /// So far.
    pub(super) fn count(&self) -> usize {
        self.0.load(Ordering::Relaxed)
    }
}

impl Intercept for AttemptCounter {
    fn name(&self) -> &'static str {
        "attempts"
    }

    fn read_before_attempt(
        &self,
        _: &BeforeTransmitInterceptorContextRef<'_>,
        _: &RuntimeComponents,
        _: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        self.add();
        Ok(())
    }
}
