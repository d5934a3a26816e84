//! Stands between two nodes and cuts the way.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::time::Instant;

/// A slow way makes up for stalls of the test, up to this long.
const CATCH_UP_MAX: Duration = Duration::from_millis(500);

/// Passes bytes on to a node. Counts them, and those that come back.
pub(crate) struct Proxy {
    pub(crate) address: String,
    came: Arc<AtomicU64>,
    went: Arc<AtomicU64>,
    first_bytes: Arc<Mutex<Vec<u8>>>,
    cuts: watch::Sender<u64>,
    is_closed: Arc<AtomicBool>,
}

impl Proxy {
    pub(crate) async fn to(target: &str) -> Proxy {
        Proxy::slow(target, Duration::ZERO).await
    }

    /// Each byte to the node takes this long.
    pub(crate) async fn slow(target: &str, byte_time: Duration) -> Proxy {
        // Not the nodes' address: other tests still call the ports of nodes that they ended.
        let listener = TcpListener::bind("127.0.0.2:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let (came, went) = (Arc::<AtomicU64>::default(), Arc::<AtomicU64>::default());
        let way = Way {
            came: came.clone(),
            went: went.clone(),
            byte_time,
        };
        let cuts = watch::Sender::new(0);
        let (target, cut) = (target.to_owned(), cuts.subscribe());
        let is_closed = Arc::<AtomicBool>::default();
        let closed = is_closed.clone();
        let first_bytes = Arc::<Mutex<Vec<u8>>>::default();
        let seen = first_bytes.clone();
        tokio::spawn(async move {
            while let Ok((near, _)) = listener.accept().await {
                if closed.load(Ordering::SeqCst) {
                    continue;
                }
                let Ok(far) = TcpStream::connect(&target).await else {
                    continue;
                };
                let (seen, way, mut cut) = (seen.clone(), way.clone(), cut.clone());
                cut.mark_unchanged();
                tokio::spawn(async move {
                    let mut first = [0];
                    if let Ok(1) = near.peek(&mut first).await {
                        seen.lock().extend(first);
                        way.pass(near, far, cut).await;
                    }
                });
            }
        });
        Proxy {
            address,
            came,
            went,
            first_bytes,
            cuts,
            is_closed,
        }
    }

    /// How many bytes the node has sent.
    pub(crate) fn came(&self) -> u64 {
        self.came.load(Ordering::SeqCst)
    }

    /// How many bytes the node was sent.
    pub(crate) fn went(&self) -> u64 {
        self.went.load(Ordering::SeqCst)
    }

    /// The first byte of each connection so far.
    pub(crate) fn first_bytes(&self) -> Vec<u8> {
        self.first_bytes.lock().clone()
    }

    /// Breaks all connections. New ones are made.
    pub(crate) fn cut(&self) {
        self.cuts.send_modify(|cuts| *cuts += 1);
    }

    /// Breaks all connections, and makes no new ones until it is open again.
    pub(crate) fn close(&self) {
        self.is_closed.store(true, Ordering::SeqCst);
        self.cut();
    }

    pub(crate) fn open(&self) {
        self.is_closed.store(false, Ordering::SeqCst);
    }
}

/// What the connections of a proxy share.
#[derive(Clone)]
struct Way {
    came: Arc<AtomicU64>,
    went: Arc<AtomicU64>,
    byte_time: Duration,
}

impl Way {
    async fn pass(&self, near: TcpStream, far: TcpStream, mut cut: watch::Receiver<u64>) {
        let ((near_in, near_out), (far_in, far_out)) = (near.into_split(), far.into_split());
        tokio::select! {
            () = copy(near_in, far_out, &self.went, self.byte_time) => {}
            () = copy(far_in, near_out, &self.came, Duration::ZERO) => {}
            _ = cut.changed() => {}
        }
    }
}

async fn copy(mut from: OwnedReadHalf, mut to: OwnedWriteHalf, sum: &AtomicU64, each: Duration) {
    let (mut bytes, mut due) = (vec![0; 16 << 10], Instant::now());
    while let Ok(count @ 1..) = from.read(&mut bytes).await {
        sum.fetch_add(count as u64, Ordering::SeqCst);
        due = due.max(Instant::now() - CATCH_UP_MAX) + each * u32::try_from(count).unwrap();
        if due > Instant::now() {
            tokio::time::sleep_until(due).await;
        }
        if to.write_all(&bytes[..count]).await.is_err() {
            return;
        }
    }
}
