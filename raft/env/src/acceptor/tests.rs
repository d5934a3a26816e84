use std::collections::VecDeque;

use futures::FutureExt;
use parking_lot::Mutex;
use tokio::io::{AsyncReadExt, AsyncWriteExt, DuplexStream};

use super::*;
use crate::BoxFuture;

/// Gives what is in it, in order, and then nothing any more.
struct Scripted(Mutex<VecDeque<io::Result<Box<dyn Stream>>>>);

impl Listener for Scripted {
    fn accept<'a>(&'a self) -> BoxFuture<'a, io::Result<(Box<dyn Stream>, String)>> {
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

fn acceptor(max: usize, script: impl IntoIterator<Item = io::Result<Box<dyn Stream>>>) -> Acceptor {
    let script = script.into_iter().collect();
    Acceptor::new(Box::new(Scripted(Mutex::new(script))), max)
}

fn connection() -> (DuplexStream, io::Result<Box<dyn Stream>>) {
    let (near, far) = tokio::io::duplex(64);
    (near, Ok(Box::new(far)))
}

#[tokio::test(start_paused = true)]
async fn failures_end_nothing() {
    let (mut client, stream) = connection();
    let too_many_files = io::Error::from_raw_os_error(24);
    let script = [Err(ErrorKind::ConnectionAborted.into()), Err(too_many_files), stream];
    let mut accepted = acceptor(1, script).accept().await;
    client.write_all(b"hello").await.unwrap();
    let mut heard = [0; 5];
    accepted.read_exact(&mut heard).await.unwrap();
    assert_eq!(&heard, b"hello");
}

#[tokio::test(start_paused = true)]
async fn the_one_that_was_idle_for_longest_leaves() {
    let (clients, streams): (Vec<_>, Vec<_>) = (0..3).map(|_| connection()).unzip();
    let acceptor = acceptor(2, streams);
    let (first, second) = (acceptor.accept().await, acceptor.accept().await);
    let (crowd_of_first, crowd_of_second) = (first.eviction_signal(), second.eviction_signal());
    // The second one fell silent first.
    let mut second_leaves = Box::pin(crowd_of_second.evicted());
    assert!(futures::poll!(&mut second_leaves).is_pending());
    let mut first_leaves = Box::pin(crowd_of_first.evicted());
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
async fn who_does_not_greet_is_cut_off() {
    let ((mut polite, one), (mut silent, other)) = (connection(), connection());
    let acceptor = acceptor(2, [one, other]);
    let limit = Duration::from_secs(10);
    let mut greeted = acceptor.accept().await.expect_preface(2, limit);
    let mut waiting = acceptor.accept().await.expect_preface(2, limit);
    polite.write_all(b"hi").await.unwrap();
    silent.write_all(b"h").await.unwrap();
    let mut heard = [0; 2];
    greeted.read_exact(&mut heard).await.unwrap();
    let error = waiting.read_exact(&mut heard).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::TimedOut);
    // Silence after a greeting is no fault.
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
    let mut heard = [0; 5];
    accepted.read_exact(&mut heard).await.unwrap();
    assert_eq!(&heard, b"hello");
    let mut accepted = acceptor.accept().await;
    drop(silent);
    assert_eq!(accepted.first_byte().await.unwrap(), None);
}
