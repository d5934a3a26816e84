//! Stands between two nodes and cuts the way.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use parking_lot::Mutex;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

/// Passes bytes on to a node. Counts those that come back.
pub(crate) struct Proxy {
    pub(crate) address: String,
    came: Arc<AtomicU64>,
    first_bytes: Arc<Mutex<Vec<u8>>>,
    cuts: watch::Sender<u64>,
    is_closed: Arc<AtomicBool>,
}

impl Proxy {
    pub(crate) async fn to(target: &str) -> Proxy {
        // Not the nodes' address: other tests still call the ports of nodes that they ended.
        let listener = TcpListener::bind("127.0.0.2:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let came = Arc::new(AtomicU64::new(0));
        let cuts = watch::Sender::new(0);
        let (target, counter, cut) = (target.to_owned(), came.clone(), cuts.subscribe());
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
                let (seen, counter, mut cut) = (seen.clone(), counter.clone(), cut.clone());
                cut.mark_unchanged();
                tokio::spawn(async move {
                    let mut first = [0];
                    if let Ok(1) = near.peek(&mut first).await {
                        seen.lock().extend(first);
                        pass(near, far, counter, cut).await;
                    }
                });
            }
        });
        Proxy {
            address,
            came,
            first_bytes,
            cuts,
            is_closed,
        }
    }

    /// How many bytes the node has sent.
    pub(crate) fn came(&self) -> u64 {
        self.came.load(Ordering::SeqCst)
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

async fn pass(
    near: TcpStream,
    far: TcpStream,
    came: Arc<AtomicU64>,
    mut cut: watch::Receiver<u64>,
) {
    let ((mut near_in, mut near_out), (mut far_in, mut far_out)) =
        (near.into_split(), far.into_split());
    let back = async {
        let mut bytes = vec![0; 16 << 10];
        while let Ok(count @ 1..) = far_in.read(&mut bytes).await {
            came.fetch_add(count as u64, Ordering::SeqCst);
            if near_out.write_all(&bytes[..count]).await.is_err() {
                return;
            }
        }
    };
    tokio::select! {
        _ = tokio::io::copy(&mut near_in, &mut far_out) => {}
        () = back => {}
        _ = cut.changed() => {}
    }
}
