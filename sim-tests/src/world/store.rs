//! The object store that all nodes share. It is slow, and some writes fail before or after they
//! have taken effect.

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

use crate::rng::Rng;

/// The longest time that a request or a reply takes, so that nodes die in between.
const LATENCY_MS_MAX: u64 = 40;
/// The share of requests for writes that are lost, and that of their replies.
const LOST_PERCENT: u64 = 4;
const OBJECT_BYTES_MAX: usize = 16 << 20;

/// Objects in memory, by bucket and key.
#[derive(Debug)]
pub(crate) struct MemoryStore {
    buckets: Mutex<BTreeMap<String, BTreeMap<String, Bytes>>>,
    rng: Mutex<Rng>,
}

impl ObjectStore for MemoryStore {
    fn call(&self, mut request: StoreRequest) -> BoxFuture<'_, Result<Response<Body>, ApiError>> {
        Box::pin(async move {
            let body = std::mem::take(&mut request.body).read(OBJECT_BYTES_MAX).await?;
            self.travel(request.operation).await?;
            let response = self.execute(&request, body);
            self.travel(request.operation).await?;
            response
        })
    }
}

impl MemoryStore {
    pub(crate) fn new(seed: u64) -> MemoryStore {
        MemoryStore { buckets: Mutex::default(), rng: Mutex::new(Rng::new(seed).child("store")) }
    }

    async fn travel(&self, operation: Operation) -> Result<(), ApiError> {
        let latency_ms = self.rng.lock().range(1..LATENCY_MS_MAX);
        tokio::time::sleep(Duration::from_millis(latency_ms)).await;
        let is_lost = operation == Operation::PutObject && self.rng.lock().percent(LOST_PERCENT);
        if is_lost { Err(internal_failure()) } else { Ok(()) }
    }

    fn execute(&self, request: &StoreRequest, body: Bytes) -> Result<Response<Body>, ApiError> {
        let mut buckets = self.buckets.lock();
        if request.operation == Operation::CreateBucket {
            buckets.entry(request.bucket.clone()).or_default();
        }
        let objects = buckets.get_mut(&request.bucket).ok_or_else(errors::no_such_bucket)?;
        if request.operation == Operation::PutObject {
            objects.insert(request.key.clone(), body);
        }
        let object = objects.get(&request.key).ok_or_else(errors::no_such_key);
        let mut head = Response::builder();
        if let Ok(data) = &object {
            head = head.header("etag", format!("\"{:08x}\"", crc32c::crc32c(data)));
        }
        let body = match request.operation {
            Operation::CreateBucket | Operation::HeadBucket | Operation::PutObject => Bytes::new(),
            Operation::GetObject => object?.clone(),
            Operation::HeadObject => {
                head = head.header("content-length", object?.len());
                Bytes::new()
            }
            Operation::ListObjects => {
                let listed = |key| json!({"Key": key, "Size": 0, "ETag": "", "LastModified": ""});
                let all = Vec::from_iter(objects.keys().map(listed));
                xml::document("ListBucketResult", &json!({"IsTruncated": false, "Contents": all}))
            }
            other => panic!("no workload needs {other:?}"),
        };
        head.body(Body::Whole(body)).map_err(|_| internal_failure())
    }
}
