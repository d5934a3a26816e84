//! Exchanges frames by gRPC, with a node that knows no direct streams.

use std::sync::Arc;

use tokio_stream::{Stream, StreamExt};
use tokio_util::sync::CancellationToken;
use tonic::Request;

use super::batch::next_batch;
use super::stream::{Error, OPEN_TIMEOUT, Queue};
use super::{Ends, Shared};
use crate::env::Env;
use crate::peers::pb::Frames;
use crate::peers::pb::peers_client::PeersClient;
use crate::peers::{MESSAGE_BYTES_MAX, connect, level};

pub(super) async fn exchange(
    env: &Env,
    ends: &Ends,
    address: &str,
    shared: &Arc<Shared>,
    frames: &Queue,
) -> Result<(), Error> {
    let channel = connect(env.net.clone(), address).await?;
    let mut client = PeersClient::new(channel)
        .max_decoding_message_size(MESSAGE_BYTES_MAX)
        .max_encoding_message_size(MESSAGE_BYTES_MAX);
    // Ends the request stream together with this function, so that the next stream gets the queue.
    let ended = CancellationToken::new();
    let _guard = ended.clone().drop_guard();
    let mut request = Request::new(outgoing(shared.clone(), frames.clone(), ended));
    let metadata = request.metadata_mut();
    metadata.insert("millrace-cluster", ends.cluster.parse()?);
    metadata.insert("millrace-node", ends.me.0.into());
    metadata.insert("millrace-to", ends.node.0.into());
    metadata.insert("millrace-address", ends.address.parse()?);
    level::tell(metadata, env.level);
    let answer = tokio::time::timeout(OPEN_TIMEOUT, client.exchange(request)).await??;
    shared.opened(ends, level::told(answer.metadata()))?;
    let mut replies = answer.into_inner();
    while let Some(message) = replies.next().await {
        shared.answer(message?);
    }
    Ok(())
}

/// Frames as they come, those that wait together in one message.
fn outgoing(
    shared: Arc<Shared>,
    frames: Queue,
    ended: CancellationToken,
) -> impl Stream<Item = Frames> {
    futures::stream::unfold((shared, frames, ended), |(shared, frames, ended)| async move {
        let mut queue = frames.lock().await;
        let batch = next_batch(&mut queue, |frame| shared.has_left(frame));
        let batch = ended.run_until_cancelled(batch).await??;
        drop(queue);
        Some((batch, (shared, frames, ended)))
    })
}
