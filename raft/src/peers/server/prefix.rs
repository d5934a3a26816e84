//! Gives tonic the length prefix of a large gRPC message before the message itself.
//!
//! When tonic reads a prefix, it reserves that length on top of what it has buffered. If the
//! message came in the same chunk, this copies it a second time, into a buffer of twice its size.
//! With the prefix in a chunk of its own, the message is copied once. The bytes stay the same, so
//! a chunk that begins with no prefix takes no harm.

use std::pin::Pin;
use std::task::{Context, Poll, ready};

use bytes::Bytes;
use http_body::Frame;
use tonic::Status;
use tonic::body::Body;
use tonic::server::NamedService;
use tower_service::Service;

/// A flag and a length of 32 bits.
const PREFIX_BYTES: usize = 5;
/// Shorter chunks are not split. This is half of tonic's first buffer.
const SPLIT_BYTES_MIN: usize = 4 << 10;

/// A gRPC service whose requests are split in this way.
#[derive(Clone)]
pub(super) struct PrefixFirst<S>(pub(super) S);

impl<S: NamedService> NamedService for PrefixFirst<S> {
    const NAME: &'static str = S::NAME;
}

impl<S: Service<http::Request<SplitBody>>> Service<http::Request<Body>> for PrefixFirst<S> {
    type Response = S::Response;
    type Error = S::Error;
    type Future = S::Future;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.0.poll_ready(context)
    }

    fn call(&mut self, request: http::Request<Body>) -> S::Future {
        self.0.call(request.map(|body| SplitBody { body, rest: None }))
    }
}

pub(super) struct SplitBody {
    body: Body,
    /// What follows the prefix that was given last.
    rest: Option<Bytes>,
}

impl http_body::Body for SplitBody {
    type Data = Bytes;
    type Error = Status;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Status>>> {
        if let Some(rest) = self.rest.take() {
            return Poll::Ready(Some(Ok(Frame::data(rest))));
        }
        let mut next = ready!(Pin::new(&mut self.body).poll_frame(context));
        if let Some(Ok(frame)) = &mut next
            && let Some(chunk) = frame.data_mut()
            && chunk.len() >= SPLIT_BYTES_MIN
        {
            self.rest = Some(chunk.split_off(PREFIX_BYTES));
        }
        Poll::Ready(next)
    }
}

#[cfg(test)]
mod tests {
    use prost::Message;
    use tonic::Streaming;
    use tonic::codec::Codec;
    use tonic_prost::ProstCodec;

    use super::*;

    /// Bytes that tonic allocates for a message of 100,000.
    async fn buffer_bytes(wrap: fn(Body) -> Body) -> usize {
        let sent = Bytes::from(vec![7; 100_000]);
        let length = (sent.encoded_len() as u32).to_be_bytes();
        let chunk = Bytes::from([&[0][..], &length, &sent.encode_to_vec()].concat());
        let body = wrap(Body::new(SplitBody {
            body: Body::empty(),
            rest: Some(chunk),
        }));
        let decoder = ProstCodec::<Bytes, Bytes>::default().decoder();
        let mut messages = Streaming::new_request(decoder, body, None, None);
        let read = messages.message().await.unwrap().unwrap();
        assert!(read == sent);
        assert!(messages.message().await.unwrap().is_none());
        drop(messages);
        read.try_into_mut().unwrap().capacity()
    }

    #[tokio::test]
    async fn a_large_message_gets_a_buffer_of_its_size() {
        assert!(buffer_bytes(|body| Body::new(SplitBody { body, rest: None })).await < 110_000);
        let unsplit = buffer_bytes(|body| body).await;
        assert!(unsplit >= 200_000, "tonic has changed: this file can go");
    }
}
