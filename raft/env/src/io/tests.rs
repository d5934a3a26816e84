//! Tests the pool for blocking reads, on real threads.
//!
//! A blocked read must stop neither the runtime nor other reads. A cancelled or panicking read must
//! return its slot, because leaked slots would eventually block all reads of the node.

use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::Duration;

use futures::future::join_all;
use parking_lot::Mutex;

use super::*;
use crate::real::ThreadReaders;

/// A failed test ends instead of waiting forever.
const TIMEOUT: Duration = Duration::from_secs(30);

/// Creates reads that signal their start, and then block until the test releases them.
struct BlockingReads {
    begun: (Sender<()>, Receiver<()>),
    release: Sender<()>,
    released: Arc<Mutex<Receiver<()>>>,
}

impl BlockingReads {
    fn new() -> BlockingReads {
        let (release, released) = channel();
        BlockingReads { begun: channel(), release, released: Arc::new(Mutex::new(released)) }
    }

    fn read(&self) -> impl FnOnce() + Send + use<> {
        let (begun, released) = (self.begun.0.clone(), self.released.clone());
        move || {
            begun.send(()).unwrap();
            released.lock().recv().unwrap();
        }
    }

    fn await_begun(&self, reads: usize) {
        for _ in 0..reads {
            self.begun.1.recv_timeout(TIMEOUT).unwrap();
        }
    }
}

async fn in_time<T>(future: impl Future<Output = T>) -> T {
    tokio::time::timeout(TIMEOUT, future).await.unwrap()
}

/// Yields until every task has had its turn on the test's only runtime thread.
async fn settle() {
    for _ in 0..2 * READS_MAX {
        tokio::task::yield_now().await;
    }
}

#[tokio::test]
async fn reads_are_answered_while_others_block() {
    let (io, slow) = (IoPool::new(ThreadReaders::default()), BlockingReads::new());
    let (reader, read) = (io.clone(), slow.read());
    let reading = tokio::spawn(async move { reader.run(read).await });
    settle().await;
    slow.await_begun(1);
    // The blocked read does not hold the runtime's only thread.
    let read = in_time(io.run(|| 7)).await;
    assert_eq!(read.unwrap(), 7);
    assert_eq!((io.stats().waiting, io.free()), (1, READS_MAX - 1));
    slow.release.send(()).unwrap();
    in_time(reading).await.unwrap().unwrap();
    let stats = io.stats();
    assert_eq!((stats.waiting, stats.read_ns.count()), (0, 2));
    assert_eq!(io.free(), READS_MAX);
}

#[tokio::test]
async fn excess_callers_wait_and_cancelled_ones_return_their_slots() {
    let (io, slow) = (IoPool::new(ThreadReaders::default()), BlockingReads::new());
    let spawn = || {
        let (reader, read) = (io.clone(), slow.read());
        tokio::spawn(async move { reader.run(read).await })
    };
    let mut readers: Vec<_> = (0..READS_MAX + 8).map(|_| spawn()).collect();
    settle().await;
    slow.await_begun(4);
    assert_eq!((io.stats().waiting, io.free()), (READS_MAX + 8, 0));
    // Cancel two running reads, two queued ones, and two that have no slot yet.
    let gone = [0, 1, 10, 20, READS_MAX + 2, READS_MAX + 3];
    for reader in gone.iter().rev().map(|gone| readers.swap_remove(*gone)) {
        reader.abort();
        in_time(reader).await.unwrap_err();
    }
    assert_eq!(io.stats().waiting, READS_MAX + 2);
    for _ in 0..READS_MAX + 8 {
        slow.release.send(()).unwrap();
    }
    for outcome in in_time(join_all(readers)).await {
        outcome.unwrap().unwrap();
    }
    // The two cancelled reads that were running have finished. The other four never ran.
    let all = in_time(io.0.slots.acquire_many(READS_MAX as u32)).await;
    assert!(all.is_ok());
    assert_eq!(io.stats().waiting, 0);
    assert_eq!(io.stats().read_ns.count(), (READS_MAX + 4) as u64);
}

#[tokio::test]
async fn a_panicking_read_is_an_error_and_its_thread_survives() {
    let io = IoPool::new(ThreadReaders::default());
    for _ in 0..8 {
        let outcome: io::Result<()> = in_time(io.run(|| panic!("the test wants it"))).await;
        assert!(outcome.unwrap_err().to_string().contains("panicked"));
    }
    assert_eq!(in_time(io.run(|| 7)).await.unwrap(), 7);
    // Every slot is free again, including those of the reads that panicked.
    let all = in_time(io.0.slots.acquire_many(READS_MAX as u32)).await;
    assert!(all.is_ok());
}

/// Sends a signal when its thread ends.
struct OnThreadEnd(Sender<()>);

impl Drop for OnThreadEnd {
    fn drop(&mut self) {
        self.0.send(()).unwrap();
    }
}

thread_local! {
    static END: std::cell::RefCell<Option<OnThreadEnd>> = const { std::cell::RefCell::new(None) };
}

#[test]
fn threads_end_with_their_pool() {
    let pool = ThreadReaders::default();
    let (ended, has_ended) = channel();
    let (ran, has_run) = channel();
    let job = move || {
        END.set(Some(OnThreadEnd(ended)));
        ran.send(()).unwrap();
    };
    pool.run(Box::new(job)).unwrap();
    has_run.recv_timeout(TIMEOUT).unwrap();
    assert!(has_ended.try_recv().is_err());
    drop(pool);
    has_ended.recv_timeout(TIMEOUT).unwrap();
}
