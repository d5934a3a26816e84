//! The interfaces to the outside world: clock, randomness, disk and network.
//!
//! They are traits so that the simulation can run the production code deterministically, and inject
//! faults. Production uses [`real`], and the simulation uses turmoil. A node never calls
//! `SystemTime::now`, a random generator, `std::fs` or `tokio::net` directly. Timers may use
//! `tokio::time`, which the simulation controls.
//!
//! [`Backoff`] and [`RateLimiter`] are here so that every crate paces itself on that clock.

use std::future::Future;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use raft_types::Millis;
use raft_types::feature_level::FeatureLevel;
use tokio::io::{AsyncRead, AsyncWrite};

use crate::encryption::Cipher;
use crate::probe::ReplicaProbe;

mod acceptor;
mod backoff;
mod caller;
pub mod encryption;
pub mod histogram;
mod host;
mod io;
pub mod probe;
mod rate_limiter;
pub mod real;
pub mod tls;

pub use self::io::{BlockingJob, BlockingPool, IoPool, READS_MAX, ReadStats};
pub use acceptor::{
    AcceptedConnection, Acceptor, BUFFER_BYTES_MAX, ConnectionMeter, EvictionSignal, MemoryCharge,
    MemoryShare, PortBudget,
};
pub use backoff::Backoff;
pub use caller::ConnectionCaller;
pub use host::{DiskSpace, HostResources, NoHost, ProcessUsage, StallStats};
pub use raft_types::DiskFile;
pub use rate_limiter::RateLimiter;

/// Everything a node needs from outside, cheap to clone.
#[derive(Clone)]
pub struct Env {
    /// Wall time.
    pub clock: Arc<dyn Clock>,
    /// The monotonic clock for leases.
    pub uptime: Arc<dyn Uptime>,
    /// Randomness for identifiers and jitter; never secrets.
    pub random: Arc<dyn RandomSource>,
    /// The node's file system.
    pub disk: Arc<dyn Disk>,
    /// Encrypts what goes into files. It has no key until a node has unlocked its data directory.
    pub cipher: Cipher,
    /// Outgoing connections and listening sockets.
    pub net: Arc<dyn Net>,
    /// Runs the blocking loops of the WAL and the checkpoint store.
    pub workers: Arc<dyn Workers>,
    /// The pool for blocking reads.
    pub io: IoPool,
    /// Resource usage of the process and its disk.
    pub host: Arc<dyn HostResources>,
    /// The highest feature level that the node supports. Tests raise it to act as the next release.
    pub level: FeatureLevel,
    /// Observes the replicas in tests; `None` in production.
    pub probe: Option<Arc<dyn ReplicaProbe>>,
}

/// Wall time, which may jump. Only leaders stamp entries with it.
pub trait Clock: Send + Sync {
    /// Milliseconds since the Unix epoch; 0 while the time is unknown, so that nothing is due.
    fn now(&self) -> Millis;

    /// The time to stamp an entry with; `None` while it is unknown. Then nothing may be proposed.
    fn stamp(&self) -> Option<Millis> {
        Some(self.now())
    }

    /// Whether the cluster is held after a restore. The time of its data then stands still.
    fn is_held(&self) -> bool {
        false
    }
}

/// A monotonic clock, for leases.
pub trait Uptime: Send + Sync {
    /// The time since an arbitrary moment, including time spent suspended.
    fn uptime(&self) -> Duration;
}

/// A source of random numbers.
pub trait RandomSource: Send + Sync {
    /// 64 uniformly distributed bits.
    fn next_u64(&self) -> u64;
}

/// Whether an error means that the disk is full, which is temporary.
pub fn is_no_space(error: &std::io::Error) -> bool {
    use std::io::ErrorKind::{QuotaExceeded, StorageFull};
    matches!(error.kind(), StorageFull | QuotaExceeded)
}

/// The files of a node, in the manner of `std::fs`. All calls block.
pub trait Disk: Send + Sync {
    /// Opens a file for reading and writing. With `create`, a missing file is created.
    fn open(&self, path: &Path, create: bool) -> std::io::Result<Arc<dyn DiskFile>>;
    /// Creates a directory and its parents.
    fn create_dir_all(&self, path: &Path) -> std::io::Result<()>;
    /// The entries of a directory, sorted by path.
    fn list(&self, path: &Path) -> std::io::Result<Vec<PathBuf>>;
    /// Renames a file over another one, atomically.
    fn rename(&self, from: &Path, to: &Path) -> std::io::Result<()>;
    /// Gives a file a second name: a hard link, which [`DiskFile::links`] counts.
    fn link(&self, _from: &Path, _to: &Path) -> std::io::Result<()> {
        Err(std::io::ErrorKind::Unsupported.into())
    }
    /// Removes a file. Open handles still read it. Unless the disk is nearly full, the space of a
    /// large file may come back a little later.
    fn remove_file(&self, path: &Path) -> std::io::Result<()>;
    /// Removes a directory and all its contents.
    fn remove_dir_all(&self, path: &Path) -> std::io::Result<()>;
    /// Makes creations, renames and removals in this directory durable.
    fn sync_dir(&self, path: &Path) -> std::io::Result<()>;
    /// Takes an exclusive lock that lasts as long as the value lives; an error if another process
    /// holds it.
    fn lock(&self, path: &Path) -> std::io::Result<Box<dyn std::any::Any + Send + Sync>>;
}

/// A byte stream between two hosts.
pub trait NetStream: AsyncRead + AsyncWrite + Send + Unpin {}
impl<T: AsyncRead + AsyncWrite + Send + Unpin> NetStream for T {}

/// A boxed future, for the traits that must be object safe.
pub type BoxFuture<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

/// Connections. Addresses are `host:port`; names are resolved at each call, because pods move.
///
/// Nodes may ask each other for certificates ([`tls`]). Then their connections are made by
/// [`Net::connect_node`] and accepted by [`Net::identify`].
pub trait Net: Send + Sync {
    /// Connects, without a timeout: callers have deadlines.
    fn connect<'a>(
        &'a self,
        address: &'a str,
    ) -> BoxFuture<'a, std::io::Result<Box<dyn NetStream>>>;
    /// Resolves `host:port`, for callers that check the addresses before connecting.
    fn resolve<'a>(&'a self, _address: &'a str) -> BoxFuture<'a, std::io::Result<Vec<SocketAddr>>> {
        Box::pin(std::future::ready(Err(std::io::ErrorKind::Unsupported.into())))
    }

    /// Listens at `host:port`. Port 0 selects a free port.
    fn bind<'a>(&'a self, address: &'a str) -> BoxFuture<'a, std::io::Result<Box<dyn Listener>>>;

    /// Connects to a listener of another node.
    fn connect_node<'a>(
        &'a self,
        address: &'a str,
    ) -> BoxFuture<'a, std::io::Result<Box<dyn NetStream>>> {
        self.connect(address)
    }

    /// Authenticates an incoming connection, without a timeout.
    fn identify<'a>(
        &'a self,
        stream: Box<dyn NetStream>,
    ) -> BoxFuture<'a, std::io::Result<(Box<dyn NetStream>, ConnectionCaller)>> {
        Box::pin(std::future::ready(Ok((stream, ConnectionCaller::Unrestricted))))
    }

    /// When this node's certificate expires, if it has one.
    fn certificate_expiry(&self) -> Option<Millis> {
        None
    }
}

/// A listening socket.
pub trait Listener: Send + Sync {
    /// The next connection and its peer's address.
    fn accept<'a>(&'a self) -> BoxFuture<'a, std::io::Result<(Box<dyn NetStream>, String)>>;
    /// Where it listens, with the port that was chosen if port 0 was asked for.
    fn local_address(&self) -> std::io::Result<String>;
}

/// Runs a node's blocking loops, such as the log's writer. In production each has its own thread.
/// In simulation each is a task, because turmoil's state is bound to one thread.
pub trait Workers: Send + Sync {
    /// Runs `step` after each [`WorkerWaker::wake`], until the waker and its clones are dropped.
    fn run(&self, name: &str, step: Box<dyn FnMut() + Send>) -> WorkerWaker;
}

/// Wakes a worker; clones share it.
#[derive(Clone)]
pub struct WorkerWaker(pub Arc<dyn Fn() + Send + Sync>);

impl WorkerWaker {
    /// Makes the worker's step run at least once more from now on.
    #[inline]
    pub fn wake(&self) {
        (self.0)()
    }
}
