//! The bucket of tiered storage. Until it is healed it fails, hangs, loses replies, executes
//! requests late and answers nonsense. It never confirms a write that it has not made.

use std::collections::BTreeMap;
use std::time::Duration;

use api::error::{ApiError, internal_failure};
use api::protocol::Body;
use api_s3::{Operation, errors, xml};
use bytes::Bytes;
use futures::future::BoxFuture;
use http::Response;
use node_object_store::{ObjectStore, StoreRequest};
use parking_lot::Mutex;
use serde_json::json;
use tokio::time::sleep;

use crate::now::now;
use crate::rng::Rng;

/// Listings have several pages.
const PAGE_KEYS: usize = 16;

/// One bucket in memory.
#[derive(Debug)]
pub struct MemoryBucket(Mutex<State>);

#[derive(Debug)]
struct State {
    objects: BTreeMap<String, Bytes>,
    /// Uploads that have failed for their callers, and when they take effect.
    late: Vec<(Duration, String, Bytes)>,
    is_healed: bool,
    rng: Rng,
}

/// What happens to a request.
#[derive(Clone, Copy, Debug, PartialEq)]
enum RequestFault {
    Served,
    Lost,
    Late,
    ReplyLost,
    Slow,
    Hangs,
    Nonsense,
}

impl ObjectStore for MemoryBucket {
    fn call(&self, mut request: StoreRequest) -> BoxFuture<'_, Result<Response<Body>, ApiError>> {
        Box::pin(async move {
            let body = std::mem::take(&mut request.body).read(16 << 20).await?;
            let (fate, latency) = self.0.lock().draw();
            sleep(latency).await;
            tracing::debug!(operation = ?request.operation, key = request.key, ?fate, "bucket");
            let reply = self.0.lock().serve(&request, body, fate);
            if fate == RequestFault::Hangs {
                std::future::pending::<()>().await;
            }
            sleep(latency).await;
            let status = if request.headers.contains_key("range") { 206 } else { 200 };
            let response = Response::builder().status(status).body(Body::Whole(reply?));
            response.map_err(|_| internal_failure())
        })
    }
}

impl MemoryBucket {
    pub(crate) fn new(seed: u64) -> MemoryBucket {
        MemoryBucket(Mutex::new(State {
            objects: BTreeMap::new(),
            late: Vec::new(),
            is_healed: false,
            rng: Rng::new(seed).child("bucket"),
        }))
    }

    /// Ends the faults.
    pub(crate) fn heal(&self) {
        self.0.lock().is_healed = true;
    }

    /// The size of each object, including those that are still to arrive.
    pub(crate) fn sizes(&self) -> BTreeMap<String, usize> {
        let state = self.0.lock();
        let late = state.late.iter().map(|(_, key, data)| (key, data));
        state.objects.iter().chain(late).map(|(key, data)| (key.clone(), data.len())).collect()
    }
}

impl State {
    /// The next request's fate, and its latency in each direction.
    fn draw(&mut self) -> (RequestFault, Duration) {
        let fate = match self.rng.below(200) {
            _ if self.is_healed => RequestFault::Served,
            0 => RequestFault::Hangs,
            1..5 => RequestFault::Slow,
            5..13 => RequestFault::Lost,
            13..19 => RequestFault::Late,
            19..25 => RequestFault::ReplyLost,
            25..45 => RequestFault::Nonsense,
            _ => RequestFault::Served,
        };
        let latency_ms = if fate == RequestFault::Slow { 500..4_000 } else { 1..40 };
        (fate, Duration::from_millis(self.rng.range(latency_ms)))
    }

    fn serve(
        &mut self,
        request: &StoreRequest,
        body: Bytes,
        fate: RequestFault,
    ) -> Result<Bytes, ApiError> {
        let arrived = self.late.extract_if(.., |(at, ..)| *at <= now());
        self.objects.extend(arrived.map(|(_, key, data)| (key, data)));
        match fate {
            RequestFault::Served | RequestFault::Slow | RequestFault::Hangs => {
                return self.execute(request, body);
            }
            RequestFault::Nonsense => {
                return self.execute(request, body).and_then(|reply| self.garble(reply));
            }
            RequestFault::ReplyLost => drop(self.execute(request, body)),
            RequestFault::Late if request.operation == Operation::PutObject => {
                let at = now() + Duration::from_millis(self.rng.range(100..20_000));
                self.late.push((at, request.key.clone(), body));
            }
            RequestFault::Late | RequestFault::Lost => {}
        }
        Err(internal_failure())
    }

    fn execute(&mut self, request: &StoreRequest, body: Bytes) -> Result<Bytes, ApiError> {
        match request.operation {
            Operation::PutObject => self.objects.insert(request.key.clone(), body),
            Operation::DeleteObject => self.objects.remove(&request.key),
            Operation::GetObject => {
                let data = self.objects.get(&request.key).ok_or_else(errors::no_such_key)?;
                let (first, last) = range(request).unwrap_or((0, data.len()));
                return Ok(data.slice(first..data.len().min(last + 1)));
            }
            Operation::ListObjects => return Ok(self.list(request)),
            other => panic!("tiered storage does not need {other:?}"),
        };
        Ok(Bytes::new())
    }

    fn list(&self, request: &StoreRequest) -> Bytes {
        let [prefix, marker] = ["prefix", "marker"]
            .map(|name| request.parameters.get(name).map_or("", String::as_str));
        let objects = self.objects.iter();
        let mut wanted =
            objects.filter(|(key, _)| key.starts_with(prefix) && key.as_str() > marker);
        let page = Vec::from_iter(wanted.by_ref().take(PAGE_KEYS).map(
            |(key, data)| json!({"Key": key, "Size": data.len(), "ETag": "", "LastModified": ""}),
        ));
        let listing = json!({"IsTruncated": wanted.next().is_some(), "Contents": page});
        xml::document("ListBucketResult", &listing)
    }

    /// Denies the object, sends another one, truncates the reply, or flips a bit in it.
    fn garble(&mut self, reply: Bytes) -> Result<Bytes, ApiError> {
        let (at, mut reply) = (self.rng.below(reply.len().max(1)), Vec::from(reply));
        match self.rng.below(5) {
            0 => return Err(errors::no_such_key()),
            1 => return Ok(self.objects.values().next().cloned().unwrap_or_default()),
            2 => reply.truncate(at),
            _ => reply.iter_mut().skip(at).take(1).for_each(|byte| *byte ^= 1),
        }
        Ok(reply.into())
    }
}

fn range(request: &StoreRequest) -> Option<(usize, usize)> {
    let range = request.headers.get("range")?.to_str().ok()?;
    let (first, last) = range.strip_prefix("bytes=")?.split_once('-')?;
    first.parse().ok().zip(last.parse().ok())
}
