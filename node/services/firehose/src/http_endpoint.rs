//! Sends records to an HTTP endpoint or to OpenSearch. The caller keeps the ids and retries.

use std::sync::Arc;
use std::time::Duration;

use api_firehose::records::bulk::{self, DocumentBuilder, IndexRejection};
use api_firehose::records::{DeliveryRecord, RecordFailure, endpoint};
use api_firehose::settings::EndpointDestination;
use bytes::Bytes;
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{HeaderMap, HeaderValue, StatusCode};
use node_core::http_client::{HttpClient, ResponseLimits};
use raft::env::Net;

use crate::processing::run_blocking;

/// AWS's limit of records in one request.
pub(crate) const RECORDS_MAX: usize = 10_000;
/// The documents in one bulk request. Their error lines must fit in one command.
pub(crate) const DOCUMENTS_MAX: usize = 5_000;
/// AWS's limits for a response.
const ANSWER: ResponseLimits =
    ResponseLimits { timeout: Duration::from_secs(180), bytes_max: 1 << 20 };

/// The client for all endpoints.
#[derive(Clone)]
pub(crate) struct HttpEndpoints(HttpClient);

/// A request that was not acknowledged.
#[derive(Debug)]
pub(crate) struct EndpointRejection {
    /// Set for the status 413, which AWS does not retry.
    pub is_final: bool,
    /// The reason. It has neither the URL's path nor the access key.
    pub failure: RecordFailure,
}

impl HttpEndpoints {
    pub(crate) fn new(net: Arc<dyn Net>, allows_private: bool) -> HttpEndpoints {
        HttpEndpoints(HttpClient::new(net, allows_private))
    }

    /// Sends up to [`RECORDS_MAX`] records once.
    pub(crate) async fn send(
        &self,
        to: &EndpointDestination,
        stream_arn: &str,
        request_id: &str,
        now_ms: u64,
        records: &[Bytes],
    ) -> Result<(), EndpointRejection> {
        let unsent = |reason: &str| EndpointRejection {
            is_final: false,
            failure: RecordFailure::new("HttpEndpoint.ConnectionFailed", reason),
        };
        let headers = endpoint::headers(to, stream_arn, request_id);
        let headers = headers.ok_or_else(|| unsent("The access key has control characters."))?;
        let (settings, id, records) = (to.clone(), request_id.to_owned(), records.to_vec());
        let body = run_blocking(move || endpoint::body(&settings, &id, now_ms, &records)).await;
        let body = body.map_err(|error| unsent(&error.to_string()))?;
        let answer = self.0.post_within(&to.url, headers, body.into(), ANSWER).await;
        let answer = answer.map_err(|reason| unsent(&reason))?;
        endpoint::acknowledged(request_id, answer.status, &answer.body).map_err(|mut failure| {
            // Some endpoints quote the key that they reject.
            if let Some(key) = to.access_key.as_ref().filter(|key| !key.is_empty()) {
                failure.message = failure.message.replace(key, "***");
            }
            let is_final = answer.status == StatusCode::PAYLOAD_TOO_LARGE;
            EndpointRejection { is_final, failure }
        })
    }

    /// Sends records to OpenSearch once. Returns the rejection of each, or `None` if it is indexed.
    pub(crate) async fn index(
        &self,
        to: &EndpointDestination,
        documents: DocumentBuilder,
        records: Vec<DeliveryRecord>,
    ) -> Vec<Option<IndexRejection>> {
        let (body, mut all) = run_blocking(move || documents.request(&records)).await;
        let sent = Vec::from_iter(all.iter_mut().filter(|rejection| rejection.is_none()));
        let count = sent.len();
        if count > 0 {
            let answered = self.bulk(to, count, body).await;
            let answered = answered
                .unwrap_or_else(|failure| vec![Some(IndexRejection::of_request(failure)); count]);
            for (slot, rejection) in sent.into_iter().zip(answered) {
                *slot = rejection;
            }
        }
        all
    }

    async fn bulk(
        &self,
        to: &EndpointDestination,
        count: usize,
        body: Vec<u8>,
    ) -> Result<Vec<Option<IndexRejection>>, RecordFailure> {
        let mut headers = HeaderMap::new();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/x-ndjson"));
        let credentials = to.access_key.as_ref().and_then(|key| HeaderValue::from_str(key).ok());
        headers.extend(credentials.map(|value| (AUTHORIZATION, value)));
        // Each document may get an error, which may quote one of its values twice.
        let bytes_max = ANSWER.bytes_max + 2 * body.len() + 512 * count;
        let (url, limits) =
            (format!("{}{}", to.url, bulk::PATH), ResponseLimits { bytes_max, ..ANSWER });
        let answer = self.0.post_within(&url, headers, body.into(), limits).await;
        let answer = answer.map_err(|reason| RecordFailure::new("OS.ConnectionReset", &reason))?;
        run_blocking(move || bulk::rejections(count, answer.status, &answer.body)).await
    }
}

/// The pause after `attempts` failures. As on AWS, it doubles from 1 to 120 seconds, ±15 %.
pub(crate) fn pause(attempts: u32, random: u64) -> Duration {
    let seconds = (1 << (attempts.clamp(1, 8) - 1)).min(120);
    Duration::from_millis(seconds * (850 + random % 301))
}
