//! A test helper: a proxy on the simulated network, which a test puts between two nodes.
//!
//! It can break connections, refuse new ones, and slow them down. It also counts the bytes in each
//! direction, so a test can prove that data was sent only once.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use raft::env::NetStream;
use tokio::io::{
    AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader, split,
};
use tokio::sync::watch;

use crate::groups::simulated;

/// Forwards connections to one node, and counts the bytes in both directions.
pub(crate) struct Proxy {
    pub(crate) address: String,
    bytes_from_target: Arc<AtomicU64>,
    bytes_to_target: Arc<AtomicU64>,
    first_bytes: Arc<Mutex<Vec<u8>>>,
    cuts: watch::Sender<u64>,
    is_closed: Arc<AtomicBool>,
}

impl Proxy {
    pub(crate) async fn to(target: &str) -> Proxy {
        Proxy::slow(target, Duration::ZERO).await
    }

    /// Starts a proxy that delays each byte to the target by `byte_time`.
    pub(crate) async fn slow(target: &str, byte_time: Duration) -> Proxy {
        let port = simulated::listen();
        let address = port.address.clone();
        let (bytes_from_target, bytes_to_target) =
            (Arc::<AtomicU64>::default(), Arc::<AtomicU64>::default());
        let shared = ProxyShared {
            bytes_from_target: bytes_from_target.clone(),
            bytes_to_target: bytes_to_target.clone(),
            byte_time,
        };
        let cuts = watch::Sender::new(0);
        let (target, cut) = (target.to_owned(), cuts.subscribe());
        let is_closed = Arc::<AtomicBool>::default();
        let closed = is_closed.clone();
        let first_bytes = Arc::<Mutex<Vec<u8>>>::default();
        let seen = first_bytes.clone();
        tokio::spawn(async move {
            loop {
                let mut near = BufReader::new(port.next().await);
                if closed.load(Ordering::SeqCst) {
                    continue;
                }
                let Ok(far) = simulated::connect(&target) else {
                    continue;
                };
                let (seen, shared, mut cut) = (seen.clone(), shared.clone(), cut.clone());
                cut.mark_unchanged();
                tokio::spawn(async move {
                    if let Ok(&[first, ..]) = near.fill_buf().await {
                        seen.lock().push(first);
                        shared.pass(near, far, cut).await;
                    }
                });
            }
        });
        Proxy { address, bytes_from_target, bytes_to_target, first_bytes, cuts, is_closed }
    }

    /// How many bytes the node has sent.
    pub(crate) fn bytes_from_target(&self) -> u64 {
        self.bytes_from_target.load(Ordering::SeqCst)
    }

    /// How many bytes the node was sent.
    pub(crate) fn bytes_to_target(&self) -> u64 {
        self.bytes_to_target.load(Ordering::SeqCst)
    }

    /// The first byte of each connection so far.
    pub(crate) fn first_bytes(&self) -> Vec<u8> {
        self.first_bytes.lock().clone()
    }

    /// Breaks all current connections, but accepts new ones.
    pub(crate) fn break_connections(&self) {
        self.cuts.send_modify(|cuts| *cuts += 1);
    }

    /// Breaks all connections, and refuses new ones until `open` is called.
    pub(crate) fn close(&self) {
        self.is_closed.store(true, Ordering::SeqCst);
        self.break_connections();
    }

    pub(crate) fn open(&self) {
        self.is_closed.store(false, Ordering::SeqCst);
    }
}

/// The counters and the delay that all connections of a proxy share.
#[derive(Clone)]
struct ProxyShared {
    bytes_from_target: Arc<AtomicU64>,
    bytes_to_target: Arc<AtomicU64>,
    byte_time: Duration,
}

impl ProxyShared {
    async fn pass(&self, near: impl NetStream, far: impl NetStream, mut cut: watch::Receiver<u64>) {
        let ((near_in, near_out), (far_in, far_out)) = (split(near), split(far));
        tokio::select! {
            () = copy(near_in, far_out, &self.bytes_to_target, self.byte_time) => {}
            () = copy(far_in, near_out, &self.bytes_from_target, Duration::ZERO) => {}
            _ = cut.changed() => {}
        }
    }
}

async fn copy(
    mut from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    sum: &AtomicU64,
    each: Duration,
) {
    let mut bytes = vec![0; 16 << 10];
    while let Ok(count @ 1..) = from.read(&mut bytes).await {
        sum.fetch_add(count as u64, Ordering::SeqCst);
        if !each.is_zero() {
            tokio::time::sleep(each * u32::try_from(count).unwrap()).await;
        }
        if to.write_all(&bytes[..count]).await.is_err() {
            return;
        }
    }
}
