//! A test helper: an environment for several nodes with paused time, in which only the disk is
//! real.
//!
//! Connections are pipes in memory and workers are tasks, so nothing happens outside the test's
//! runtime. Time then advances only while every task waits for a timer. A slow or stalled machine
//! cannot end a lease or start an election, and a timeout of minutes costs nothing.

use std::cell::RefCell;
use std::io;
use std::sync::Arc;
use std::time::Duration;

use raft::env::{
    BlockingJob, BlockingPool, BoxFuture, Clock, Env, IoPool, Listener, Net, NetStream, Uptime,
    WorkerWaker, Workers,
};
use raft::types::Millis;
use tokio::io::DuplexStream;
use tokio::sync::{Mutex, mpsc};
use tokio::time::Instant;

/// The wall time at the start of a test.
const START_MS: u64 = 1_800_000_000_000;
/// Bytes that a connection buffers in each direction.
const BUFFER_BYTES: usize = 64 << 10;

// Each test runs on its own thread, so its nodes share these with no other test.
thread_local! {
    static START: Instant = Instant::now();
    /// The listeners, by port.
    static PORTS: RefCell<Vec<mpsc::UnboundedSender<DuplexStream>>> = RefCell::default();
}

/// The environment of one node, in a `#[tokio::test(start_paused = true)]`.
pub(crate) fn env() -> Env {
    Env {
        clock: Arc::new(Simulated),
        uptime: Arc::new(Simulated),
        net: Arc::new(Simulated),
        workers: Arc::new(SlowWorkers(Duration::ZERO)),
        io: IoPool::new(Simulated),
        ..Env::real().unwrap()
    }
}

/// Listens on a new port.
pub(crate) fn listen() -> SimulatedPort {
    let (connect, connections) = mpsc::unbounded_channel();
    let port = PORTS.with_borrow_mut(|ports| {
        ports.push(connect);
        ports.len() - 1
    });
    SimulatedPort { address: format!("simulated:{port}"), connections: Mutex::new(connections) }
}

/// Connects to a [`SimulatedPort`].
pub(crate) fn connect(address: &str) -> io::Result<DuplexStream> {
    let port = address.strip_prefix("simulated:");
    let port = port.and_then(|port| port.parse::<usize>().ok());
    let (near, far) = tokio::io::duplex(BUFFER_BYTES);
    let accepted = PORTS.with_borrow(|ports| ports.get(port?)?.send(far).ok());
    accepted.ok_or(io::ErrorKind::ConnectionRefused)?;
    Ok(near)
}

/// A listener. Connections fail once it is dropped.
pub(crate) struct SimulatedPort {
    pub(crate) address: String,
    connections: Mutex<mpsc::UnboundedReceiver<DuplexStream>>,
}

impl SimulatedPort {
    /// The next connection.
    pub(crate) async fn next(&self) -> DuplexStream {
        self.connections.lock().await.recv().await.unwrap()
    }
}

impl Listener for SimulatedPort {
    fn accept(&self) -> BoxFuture<'_, io::Result<(Box<dyn NetStream>, String)>> {
        Box::pin(async { Ok((Box::new(self.next().await) as _, "127.0.0.1:1".to_owned())) })
    }

    fn local_address(&self) -> io::Result<String> {
        Ok(self.address.clone())
    }
}

struct Simulated;

impl Uptime for Simulated {
    fn uptime(&self) -> Duration {
        START.with(Instant::elapsed)
    }
}

impl Clock for Simulated {
    fn now(&self) -> Millis {
        Millis(START_MS + u64::try_from(self.uptime().as_millis()).unwrap())
    }
}

impl Net for Simulated {
    fn connect<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn NetStream>>> {
        Box::pin(async { Ok(Box::new(connect(address)?) as _) })
    }

    fn bind<'a>(&'a self, _: &'a str) -> BoxFuture<'a, io::Result<Box<dyn Listener>>> {
        Box::pin(async { Ok(Box::new(listen()) as _) })
    }
}

/// Background workers with a delay before each step, which simulates a slow disk under the WAL.
pub(crate) struct SlowWorkers(pub(crate) Duration);

impl Workers for SlowWorkers {
    fn run(&self, _: &str, mut step: Box<dyn FnMut() + Send>) -> WorkerWaker {
        let (wake, mut woken) = mpsc::channel(1);
        let delay = self.0;
        tokio::spawn(async move {
            while woken.recv().await.is_some() {
                if !delay.is_zero() {
                    tokio::time::sleep(delay).await;
                }
                step();
            }
        });
        // A full channel means that a step is due already.
        WorkerWaker(Arc::new(move || _ = wake.try_send(())))
    }
}

impl BlockingPool for Simulated {
    fn run(&self, job: BlockingJob) -> io::Result<()> {
        tokio::spawn(async { job() });
        Ok(())
    }
}
