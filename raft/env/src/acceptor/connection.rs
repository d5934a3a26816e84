//! Counts one connection's memory towards its port's [`PortBudget`], from first byte to last reply.
//!
//! A connection starts in the pool of anonymous callers. It moves to the claimants' pool when a
//! request names a real access key, and to an account once the request is verified. If its reads no
//! longer fit into the budget, the connection is closed.

use std::io;
use std::net::{IpAddr, Ipv6Addr};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

use parking_lot::Mutex;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio_util::sync::CancellationToken;

use super::budget::{
    BUFFER_BYTES_MAX, CONNECTION_FACTOR, MemoryShare, PortBudget, SMALL_BYTES, SMALL_FACTOR,
    ShareOwner, factor,
};
use super::unverified::ClientAddress;
use crate::NetStream;

/// The fixed charge for the task, the state of TLS and of HTTP, and one request in progress.
const BASE_BYTES: usize = 32 << 10;
/// HTTP/2 buffers up to this much of unread bodies.
const WINDOW_BYTES: usize = 1 << 20;
/// An unverified connection reads this much in one turn of its task. HTTP/2 decodes all heads that
/// it can read before any is counted, and a head can take a hundred times its size.
const TURN_BYTES: usize = 4 << 10;
/// A reply of this size, such as an error, is part of its request's own charge.
const ERROR_BYTES: usize = 2 << 10;
/// A reply up to this size may acknowledge a write, so a throttling error must not replace it.
const ACKNOWLEDGEMENT_BYTES: usize = 256 << 10;

/// Counts the memory of one connection. Clones share it.
#[derive(Clone)]
pub struct ConnectionMeter(Arc<MeterShared>);

struct MeterShared {
    budget: Arc<PortBudget>,
    source: ClientAddress,
    evicted: CancellationToken,
    state: Mutex<MeterState>,
}

#[derive(Default)]
struct MeterState {
    share: MemoryShare,
    /// The bytes read since the last request ended.
    read_bytes: usize,
    /// The highest value of `read_bytes` so far, because buffers do not shrink.
    buffer_bytes: usize,
    charged_bytes: usize,
    /// Whether the next bytes can only be a body.
    is_in_body: bool,
}

/// Bytes that count towards a connection until this is dropped.
pub struct MemoryCharge {
    connection: ConnectionMeter,
    bytes: usize,
}

impl ConnectionMeter {
    /// Opens an anonymous connection, if that pool has room. Its share covers a small first
    /// request.
    pub(super) fn open(
        budget: &Arc<PortBudget>,
        address: Option<IpAddr>,
    ) -> Option<ConnectionMeter> {
        let source = address.map(|address| match address {
            IpAddr::V4(_) => address,
            IpAddr::V6(whole) => Ipv6Addr::from_bits(whole.to_bits() >> 64 << 64).into(),
        });
        let (budget, evicted) = (budget.clone(), CancellationToken::new());
        let connection = MeterShared { budget, source, evicted, state: Mutex::default() };
        let mut share = connection.anonymous_share();
        share.grow(SMALL_BYTES).then(|| {
            connection.state.lock().share = share;
            ConnectionMeter(Arc::new(connection))
        })
    }

    /// The token that is cancelled when the connection must close at once.
    pub fn eviction(&self) -> &CancellationToken {
        &self.0.evicted
    }

    /// Completes when the connection's account needs an idle connection to close.
    pub async fn account_over_limit(&self) {
        let account = self.0.state.lock().share.account().cloned();
        match account {
            Some(account) => account.over_limit.notified().await,
            None => std::future::pending().await,
        }
    }

    /// Whether a caller on this connection has proved who it is.
    pub fn is_verified(&self) -> bool {
        self.0.state.lock().share.pool().is_none()
    }

    /// Stops counting the connection. Nodes and operators are exempt from the budget.
    pub(super) fn exempt(&self) {
        self.0.state.lock().replace(MemoryShare::default());
    }

    /// Returns an empty share in the same pool or account as the connection.
    pub fn share(&self) -> MemoryShare {
        match &self.0.state.lock().share.owner {
            ShareOwner::Nobody => MemoryShare::default(),
            ShareOwner::Anonymous(..) => self.0.anonymous_share(),
            ShareOwner::Claimant(..) => self.0.claimant_share(),
            ShareOwner::Account(account) => MemoryShare::new(ShareOwner::Account(account.clone())),
        }
    }

    /// An empty share for a request that is not verified yet. `account` owns the key that it names.
    pub fn share_for(&self, account: Option<&str>) -> MemoryShare {
        let Some(id) = account else {
            return self.0.anonymous_share();
        };
        let mut state = self.0.state.lock();
        if let Some(account) = state.share.account().filter(|account| account.id == id) {
            return MemoryShare::new(ShareOwner::Account(account.clone()));
        }
        if matches!(state.share.owner, ShareOwner::Anonymous(..)) {
            let mut share = self.0.claimant_share();
            if share.resize(state.share.bytes(), 0) {
                state.replace(share);
            }
        }
        self.0.claimant_share()
    }

    /// Moves the connection and a request's body to the caller's account. Returns whether the
    /// account has room for them.
    pub fn verify(&self, id: &str, body: &mut MemoryShare) -> bool {
        let is_owned =
            |share: &MemoryShare| share.account().is_some_and(|account| account.id == id);
        let mut state = self.0.state.lock();
        if !is_owned(&state.share) {
            let account = self.0.budget.account(id);
            let mut share = MemoryShare::new(ShareOwner::Account(account.clone()));
            if !account.may_connect() || !share.resize(state.verified_bytes(), SMALL_FACTOR) {
                return false;
            }
            state.replace(share);
        }
        drop(state);
        if !is_owned(body) {
            let mut share = MemoryShare::new(ShareOwner::Account(self.0.budget.account(id)));
            if !share.grow(body.bytes()) {
                return false;
            }
            *body = share;
        }
        true
    }

    /// Counts the state of a stream, if there is room.
    pub fn charge(&self, bytes: usize) -> Option<MemoryCharge> {
        self.charge_within(bytes, CONNECTION_FACTOR)
    }

    /// Whether a reply of this size is part of its request's own charge.
    pub fn covers_reply(bytes: usize) -> bool {
        bytes <= ERROR_BYTES
    }

    /// Counts a reply, if there is room. If a small reply does not fit, the connection is evicted.
    pub fn charge_reply(&self, bytes: usize) -> Option<MemoryCharge> {
        if bytes > ACKNOWLEDGEMENT_BYTES {
            return self.charge_within(bytes, factor(bytes));
        }
        let charge = self.charge(bytes.saturating_sub(ERROR_BYTES));
        if charge.is_none() {
            self.0.evicted.cancel();
        }
        charge
    }

    fn charge_within(&self, bytes: usize, factor: usize) -> Option<MemoryCharge> {
        let mut state = self.0.state.lock();
        state.charged_bytes += bytes;
        if !state.update_share(factor) {
            state.charged_bytes -= bytes;
            return None;
        }
        Some(MemoryCharge { connection: self.clone(), bytes })
    }

    /// Records that only a body follows until [`ConnectionMeter::end_request`], as in HTTP/1.
    pub fn begin_body(&self) {
        self.0.state.lock().is_in_body = true;
    }

    /// Notes that the bytes read so far have left the connection's buffers.
    pub fn end_request(&self) {
        let mut state = self.0.state.lock();
        (state.read_bytes, state.is_in_body) = (0, false);
    }

    fn takes_turns(&self) -> bool {
        let state = self.0.state.lock();
        state.share.pool().is_some() && !state.is_in_body
    }

    fn note_read(&self, bytes: usize) -> bool {
        let mut state = self.0.state.lock();
        state.read_bytes = state.read_bytes.saturating_add(bytes);
        let bytes_max = if state.is_in_body { BUFFER_BYTES_MAX } else { WINDOW_BYTES };
        state.buffer_bytes = state.buffer_bytes.max(state.read_bytes.min(bytes_max));
        state.update_share(CONNECTION_FACTOR)
    }
}

impl MeterShared {
    fn anonymous_share(&self) -> MemoryShare {
        let ticket = self.budget.anonymous.ticket(self.source, self.evicted.clone());
        MemoryShare::new(ShareOwner::Anonymous(self.budget.clone(), ticket))
    }

    fn claimant_share(&self) -> MemoryShare {
        let ticket = self.budget.claimants.ticket(self.source, self.evicted.clone());
        MemoryShare::new(ShareOwner::Claimant(self.budget.clone(), ticket))
    }
}

impl MeterState {
    fn verified_bytes(&self) -> usize {
        BASE_BYTES + self.buffer_bytes.min(BUFFER_BYTES_MAX) + self.charged_bytes
    }

    /// Resizes the share to the current use. An unverified share never shrinks, because HTTP/2's
    /// tables do not.
    fn update_share(&mut self, factor: usize) -> bool {
        let bytes = match self.share.pool() {
            None => self.verified_bytes(),
            Some(_) => {
                let bytes = BASE_BYTES + self.buffer_bytes + self.charged_bytes;
                bytes.max(self.share.bytes())
            }
        };
        self.share.resize(bytes, factor)
    }

    fn replace(&mut self, share: MemoryShare) {
        share.account().inspect(|account| account.count(0, 1));
        self.share.account().inspect(|account| account.count(1, 0));
        self.share = share;
    }
}

impl Drop for MeterState {
    fn drop(&mut self) {
        self.replace(MemoryShare::default());
    }
}

impl Drop for MemoryCharge {
    fn drop(&mut self) {
        let mut state = self.connection.0.state.lock();
        state.charged_bytes -= self.bytes;
        state.update_share(0);
    }
}

/// A socket whose reads count towards its connection. A read that does not fit evicts the
/// connection, and writes fail after an eviction.
pub(super) struct MeteredStream {
    stream: Box<dyn NetStream>,
    connection: ConnectionMeter,
}

impl MeteredStream {
    pub(super) fn new(stream: Box<dyn NetStream>, connection: ConnectionMeter) -> MeteredStream {
        MeteredStream { stream, connection }
    }

    fn writer(&mut self) -> io::Result<Pin<&mut Box<dyn NetStream>>> {
        if self.connection.eviction().is_cancelled() {
            return Err(io::ErrorKind::OutOfMemory.into());
        }
        Ok(Pin::new(&mut self.stream))
    }
}

impl AsyncRead for MeteredStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let before = buf.filled().len();
        if self.connection.takes_turns() {
            let mut part =
                ReadBuf::new(buf.initialize_unfilled_to(buf.remaining().min(TURN_BYTES)));
            ready!(Pin::new(&mut self.stream).poll_read(cx, &mut part))?;
            if part.remaining() == 0 {
                end_turn(cx);
            }
            let read = part.filled().len();
            buf.advance(read);
        } else {
            ready!(Pin::new(&mut self.stream).poll_read(cx, buf))?;
        }
        if self.connection.note_read(buf.filled().len() - before) {
            return Poll::Ready(Ok(()));
        }
        self.connection.eviction().cancel();
        buf.set_filled(before);
        Poll::Ready(Err(io::ErrorKind::OutOfMemory.into()))
    }
}

/// Uses up the task's budget, so that its socket is not ready before the task has yielded.
/// Returning `Pending` once would not do: HTTP/2 reads again for each stream that it hands over.
fn end_turn(cx: &mut Context<'_>) {
    // tokio's budget is 128 operations. Outside a task there is none.
    for _ in 0..128 {
        let Poll::Ready(operation) = tokio::task::coop::poll_proceed(cx) else {
            return;
        };
        operation.made_progress();
    }
}

impl AsyncWrite for MeteredStream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.writer()?.poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bufs: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        self.writer()?.poll_write_vectored(cx, bufs)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }
}
