//! The gRPC client for snapshots, and for the payloads and log entries that repairs fetch.
//!
//! These transfers are large, so each uses its own connection instead of the shared links. They
//! then delay no heartbeat or append. `group/snapshot` has the logic of a transfer, and this file
//! has only the calls, their timeout and the settings.

use std::sync::Arc;
use std::time::Duration;

use tonic::Status;

use super::pb::{self, peers_client::PeersClient};
use super::{MESSAGE_BYTES_MAX, Peers, connect};
use crate::types::NodeId;

/// The node id that a backup uses when it requests a snapshot. No node has this id.
pub const BACKUP: NodeId = NodeId(0);

/// The timeout for one chunk.
const REPLY_TIMEOUT: Duration = Duration::from_secs(15);

/// The settings for snapshot transfers.
#[derive(Clone, Copy, Debug)]
pub struct SnapshotOptions {
    /// The rate limit on all snapshots that a node sends, in bytes per second; 0 for none.
    pub bytes_per_second: u64,
    /// The approximate bytes of rows in one chunk. A chunk must cross a slow link within 15
    /// seconds, and the task that handles it blocks the other tasks of its thread.
    pub chunk_bytes: usize,
    /// The bytes that the receiver stages at a time. Payloads go to files only if a part has enough
    /// of them.
    pub part_bytes: usize,
}

impl Default for SnapshotOptions {
    fn default() -> SnapshotOptions {
        SnapshotOptions {
            // This is a quarter of a 1 Gbit/s network.
            bytes_per_second: 32 << 20,
            chunk_bytes: 256 << 10,
            part_bytes: 8 << 20,
        }
    }
}

/// A gRPC connection to one peer, for snapshots and repairs.
pub struct SnapshotClient(PeersClient<tonic::transport::Channel>);

impl SnapshotClient {
    /// Connects to a node.
    ///
    /// # Errors
    /// UNAVAILABLE if it cannot be reached.
    pub async fn to(peers: &Arc<Peers>, node: NodeId) -> Result<SnapshotClient, Status> {
        let address = peers
            .address(node)
            .ok_or_else(|| Status::unavailable("the node's address is unknown"))?;
        let channel = connect(peers.env().net.clone(), &address)
            .await
            .map_err(|e| Status::unavailable(e.to_string()))?;
        let client = PeersClient::new(channel)
            .max_decoding_message_size(MESSAGE_BYTES_MAX)
            .max_encoding_message_size(MESSAGE_BYTES_MAX);
        Ok(SnapshotClient(client))
    }

    /// Requests a chunk.
    ///
    /// # Errors
    /// If the node cannot provide it.
    pub async fn read(
        &mut self,
        request: pb::SnapshotRequest,
    ) -> Result<pb::SnapshotChunk, Status> {
        with_timeout(self.0.read_snapshot(request)).await
    }

    pub(crate) async fn read_payloads(
        &mut self,
        request: pb::PayloadRequest,
    ) -> Result<pb::PayloadReply, Status> {
        with_timeout(self.0.read_payloads(request)).await
    }

    pub(crate) async fn read_log(
        &mut self,
        request: pb::LogRequest,
    ) -> Result<pb::LogReply, Status> {
        with_timeout(self.0.read_log(request)).await
    }

    /// Offers a snapshot, without a timeout.
    ///
    /// # Errors
    /// If the node cannot install it.
    pub(crate) async fn offer(
        &mut self,
        offer: pb::SnapshotOffer,
    ) -> Result<pb::SnapshotTaken, Status> {
        let answer = self.0.offer_snapshot(offer).await;
        answer.map(tonic::Response::into_inner)
    }
}

async fn with_timeout<T>(
    call: impl Future<Output = Result<tonic::Response<T>, Status>>,
) -> Result<T, Status> {
    let answer = tokio::time::timeout(REPLY_TIMEOUT, call).await;
    let answer = answer.map_err(|_| Status::deadline_exceeded("the node does not answer"))?;
    answer.map(tonic::Response::into_inner)
}
