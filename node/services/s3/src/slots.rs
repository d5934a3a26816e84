//! Bounds the requests that use the store at a time.
//!
//! A slow transfer can hold its slots for hours. So one principal gets at most half of them. Its
//! presigned URLs and forms go to strangers, and count as another principal.

use std::collections::BTreeMap;
use std::sync::{Arc, Weak};

use api_s3::input::header;
use api_s3::{Operation, errors};
use api_wire::error::ApiError;
use http::header::{AUTHORIZATION, CONTENT_LENGTH};
use node_core::service::ServiceRequest;
use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// A slot stands for about 1 MiB of buffers.
const SLOTS: usize = 256;
/// A form upload holds its file, up to a part of 8 MiB.
const FORM_SLOTS_MAX: u32 = 8;

pub(crate) struct TransferSlots {
    all: Arc<Semaphore>,
    /// By principal, and by whether the request is presigned.
    shares: Mutex<BTreeMap<(String, bool), Weak<Semaphore>>>,
}

impl TransferSlots {
    pub(crate) fn new() -> TransferSlots {
        TransferSlots { all: Arc::new(Semaphore::new(SLOTS)), shares: Mutex::default() }
    }

    pub(crate) fn used(&self) -> usize {
        SLOTS - self.all.available_permits()
    }

    /// Waits for a request's slots. Fails with `SlowDown` after the node's timeout.
    pub(crate) async fn take(
        &self,
        request: &ServiceRequest<'_>,
        operation: Operation,
    ) -> Result<[OwnedSemaphorePermit; 2], ApiError> {
        let (headers, is_form) = (&request.head.headers, operation == Operation::PostObject);
        let length =
            header(headers, CONTENT_LENGTH).filter(|_| !headers.contains_key("transfer-encoding"));
        let bytes = length.and_then(|bytes| bytes.parse().ok()).unwrap_or(u32::MAX);
        let count = if is_form { FORM_SLOTS_MAX.min(bytes.div_ceil(1 << 20)) } else { 1 };
        let is_presigned = is_form || !headers.contains_key(AUTHORIZATION);
        let share = self.share(request.requester.identity.principal.arn(), is_presigned);
        let taking = async {
            let own = share.acquire_many_owned(count).await.ok()?;
            Some([own, self.all.clone().acquire_many_owned(count).await.ok()?])
        };
        let taken = tokio::time::timeout(request.backend.limits.timeout, taking).await;
        taken.ok().flatten().ok_or_else(errors::slow_down)
    }

    fn share(&self, principal: &str, is_presigned: bool) -> Arc<Semaphore> {
        let (mut shares, key) = (self.shares.lock(), (principal.to_owned(), is_presigned));
        shares.get(&key).and_then(Weak::upgrade).unwrap_or_else(|| {
            shares.retain(|_, share| share.strong_count() > 0);
            let share = Arc::new(Semaphore::new(SLOTS / 2));
            shares.insert(key, Arc::downgrade(&share));
            share
        })
    }
}
