//! Tests that a port's limits on connections and memory hold, and that they hit the right client.
//!
//! The tests use in-memory streams, and mostly a paused clock. A flood from one address, a slow
//! body or a greedy account must be evicted or throttled, while other clients can still connect.

use std::collections::VecDeque;

use futures::FutureExt;
use parking_lot::Mutex;
use tokio::io::{AsyncReadExt, AsyncWriteExt, DuplexStream};

use super::*;
use crate::BoxFuture;

/// A listener that returns scripted results in order, and then waits forever.
struct ScriptedListener(Mutex<VecDeque<io::Result<Box<dyn NetStream>>>>);

impl Listener for ScriptedListener {
    fn accept<'a>(&'a self) -> BoxFuture<'a, io::Result<(Box<dyn NetStream>, String)>> {
        let next = self.0.lock().pop_front();
        async {
            match next {
                Some(next) => next.map(|stream| (stream, "a client".to_owned())),
                None => std::future::pending().await,
            }
        }
        .boxed()
    }

    fn local_address(&self) -> io::Result<String> {
        Err(ErrorKind::Unsupported.into())
    }
}

fn acceptor(
    max: usize,
    script: impl IntoIterator<Item = io::Result<Box<dyn NetStream>>>,
) -> Acceptor {
    let script = script.into_iter().collect();
    Acceptor::new(Box::new(ScriptedListener(Mutex::new(script))), PortBudget::new(max, None))
}

fn connection() -> (DuplexStream, io::Result<Box<dyn NetStream>>) {
    let (near, far) = tokio::io::duplex(64);
    (near, Ok(Box::new(far)))
}

#[tokio::test(start_paused = true)]
async fn failed_accepts_are_retried() {
    let (mut client, stream) = connection();
    let too_many_files = io::Error::from_raw_os_error(24);
    let script = [Err(ErrorKind::ConnectionAborted.into()), Err(too_many_files), stream];
    let mut accepted = acceptor(1, script).accept().await;
    client.write_all(b"hello").await.unwrap();
    let mut received = [0; 5];
    accepted.read_exact(&mut received).await.unwrap();
    assert_eq!(&received, b"hello");
}

#[tokio::test(start_paused = true)]
async fn the_longest_idle_connection_is_evicted() {
    let (clients, streams): (Vec<_>, Vec<_>) = (0..3).map(|_| connection()).unzip();
    let acceptor = acceptor(2, streams);
    let (first, second) = (acceptor.accept().await, acceptor.accept().await);
    first.connection().exempt();
    second.connection().exempt();
    let (first_signal, second_signal) = (first.eviction_signal(), second.eviction_signal());
    // The second connection becomes idle first.
    let mut second_leaves = Box::pin(second_signal.evicted());
    assert!(futures::poll!(&mut second_leaves).is_pending());
    let mut first_leaves = Box::pin(first_signal.evicted());
    assert!(futures::poll!(&mut first_leaves).is_pending());
    let mut third = Box::pin(acceptor.accept());
    assert!(futures::poll!(&mut third).is_pending());
    assert!(futures::poll!(&mut second_leaves).is_ready());
    assert!(futures::poll!(&mut first_leaves).is_pending());
    drop(second);
    third.await;
    drop(clients);
}

#[tokio::test(start_paused = true)]
async fn a_client_without_a_preface_times_out() {
    let ((mut polite, one), (mut silent, other)) = (connection(), connection());
    let acceptor = acceptor(2, [one, other]);
    let limit = Duration::from_secs(10);
    let mut greeted = acceptor.accept().await.expect_preface(2, limit);
    let mut waiting = acceptor.accept().await.expect_preface(2, limit);
    polite.write_all(b"hi").await.unwrap();
    silent.write_all(b"h").await.unwrap();
    let mut received = [0; 2];
    greeted.read_exact(&mut received).await.unwrap();
    let error = waiting.read_exact(&mut received).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::TimedOut);
    // A client may stay silent once it has sent its preface.
    let more = tokio::time::timeout(2 * limit, greeted.read_u8()).await;
    assert!(more.is_err(), "{more:?}");
}

#[tokio::test]
async fn the_first_byte_is_read_again() {
    let ((mut talkative, one), (silent, other)) = (connection(), connection());
    let acceptor = acceptor(2, [one, other]);
    talkative.write_all(b"hello").await.unwrap();
    let mut accepted = acceptor.accept().await;
    assert_eq!(accepted.first_byte().await.unwrap(), Some(b'h'));
    assert_eq!(accepted.read(&mut []).await.unwrap(), 0);
    let mut received = [0; 5];
    accepted.read_exact(&mut received).await.unwrap();
    assert_eq!(&received, b"hello");
    let mut accepted = acceptor.accept().await;
    drop(silent);
    assert_eq!(accepted.first_byte().await.unwrap(), None);
}

/// Returns the smallest budget: 16 MiB for anonymous callers, and 48 MiB for the others.
fn smallest() -> Arc<PortBudget> {
    PortBudget::new(20_000, Some(0))
}

fn from(budget: &Arc<PortBudget>, host: u8) -> Option<ConnectionMeter> {
    ConnectionMeter::open(budget, Some([10, 0, 0, host].into()))
}

fn of_account(budget: &Arc<PortBudget>, id: &str) -> Option<ConnectionMeter> {
    from(budget, 1).filter(|connection| connection.verify(id, &mut MemoryShare::default()))
}

#[tokio::test(start_paused = true)]
async fn an_anonymous_connection_gives_its_slot_to_a_new_one() {
    let (_clients, streams): (Vec<_>, Vec<_>) = (0..3).map(|_| connection()).unzip();
    let acceptor = acceptor(2, streams);
    let (known, stranger) = (acceptor.accept().await, acceptor.accept().await);
    assert!(known.connection().verify("a", &mut MemoryShare::default()));
    let closes = async move {
        stranger.connection().eviction().cancelled().await;
        drop(stranger);
    };
    tokio::join!(acceptor.accept(), closes);
    assert!(!known.connection().eviction().is_cancelled());
    assert!(known.eviction_signal().evicted().now_or_never().is_none());
}

#[tokio::test(start_paused = true)]
async fn a_full_pool_evicts_from_the_address_that_holds_the_most() {
    let budget = smallest();
    let oldest = from(&budget, 1).unwrap();
    let flood = Vec::from_iter(std::iter::from_fn(|| from(&budget, 2)).take(1_000));
    assert_eq!(flood.len(), 255);
    assert!(!flood.iter().any(|young| young.eviction().is_cancelled()));
    sleep(Duration::from_secs(1)).await;
    assert!(from(&budget, 3).is_none(), "evicted connections count until they are dropped");
    let staying = Vec::from_iter(flood.into_iter().filter(|one| !one.eviction().is_cancelled()));
    assert_eq!(staying.len(), 223);
    assert!(from(&budget, 3).is_some());
    assert!(!oldest.eviction().is_cancelled());
}

#[tokio::test(start_paused = true)]
async fn a_large_share_is_evicted_before_an_older_small_one() {
    let budget = smallest();
    let (small, large) = (from(&budget, 1).unwrap(), from(&budget, 1).unwrap());
    sleep(Duration::from_secs(1)).await;
    let _streams = large.charge(14 << 20);
    assert!(large.eviction().is_cancelled() && !small.eviction().is_cancelled());
    assert!(large.charge(1).is_none());
}

#[tokio::test(start_paused = true)]
async fn a_large_body_is_throttled_unless_an_older_one_is_slow() {
    let budget = smallest();
    let (first, second) = (from(&budget, 1).unwrap(), from(&budget, 1).unwrap());
    let (mut slow, mut body) = (first.share_for(Some("a")), second.share_for(Some("a")));
    assert!(slow.grow(slow.bytes_max()));
    assert!(!body.grow_or_wait(1 << 20).await);
    assert!(!first.eviction().is_cancelled());
    sleep(Duration::from_secs(1)).await;
    assert!(body.grow_or_wait(1 << 20).await);
    assert!(first.eviction().is_cancelled() && !second.eviction().is_cancelled());
}

#[tokio::test(start_paused = true)]
async fn unread_acknowledgements_are_bounded_too() {
    let budget = smallest();
    let deaf = of_account(&budget, "deaf").unwrap();
    let unread = Vec::from_iter(std::iter::from_fn(|| deaf.charge_reply(250 << 10)).take(1_000));
    assert!(unread.len() < 200 && deaf.eviction().is_cancelled());
    assert!(of_account(&budget, "other").is_some());
}

#[tokio::test(start_paused = true)]
async fn an_account_leaves_room_for_others() {
    let budget = smallest();
    let greedy = of_account(&budget, "greedy").unwrap();
    let mut large = greedy.share();
    assert!(large.grow(35 << 20) && !large.grow(2 << 20));
    assert!(greedy.charge_reply(2 << 20).is_none());
    let more = Vec::from_iter(std::iter::from_fn(|| of_account(&budget, "greedy")).take(1_000));
    assert!((100..1_000).contains(&more.len()), "{}", more.len());
    assert!(greedy.account_over_limit().now_or_never().is_some());
    assert!(greedy.charge_reply(100 << 10).is_some(), "acknowledgements have further room");
    let other = of_account(&budget, "other").unwrap();
    assert!(other.share().grow(1 << 20));
    drop((large, more));
    assert!(greedy.share().grow(30 << 20));
}

#[tokio::test(start_paused = true)]
async fn a_named_key_spends_nothing_of_its_account() {
    let budget = smallest();
    let (owner, forger) = (of_account(&budget, "a").unwrap(), of_account(&budget, "b").unwrap());
    let mut forged = forger.share_for(Some("a"));
    assert!(forged.grow(17 << 20) && !forged.grow(8 << 20));
    assert!(owner.share_for(Some("a")).grow(20 << 20));
}

#[tokio::test]
async fn an_anonymous_connection_reads_little_in_one_turn() {
    let (mut client, stream) = tokio::io::duplex(1 << 20);
    client.write_all(&[0; 20 << 10]).await.unwrap();
    let mut accepted = acceptor(1, [Ok(Box::new(stream) as Box<dyn NetStream>)]).accept().await;
    let mut received = [0; 20 << 10];
    assert_eq!(accepted.read(&mut received).await.unwrap(), 4 << 10);
    assert!((0..3).all(|_| accepted.read(&mut received).now_or_never().is_none()));
    accepted.connection().begin_body();
    assert_eq!(accepted.read(&mut received).await.unwrap(), 16 << 10);
}
