//! The smallest state machine that openraft accepts, for tests of the log and of openraft itself.
//!
//! openraft needs a state machine even where a test cares only about the log. This one records the
//! last applied log id and the membership, and ignores all commands. Its snapshots have no data.

use std::io;
use std::sync::Arc;

use futures::{Stream, StreamExt};
use openraft::entry::RaftEntry;
use openraft::storage::{EntryResponder, RaftStateMachine};
use openraft::{
    EmptyNode, EntryPayload, OptionalSend, RaftSnapshotBuilder, Snapshot, SnapshotMeta,
    StoredMembership,
};
use parking_lot::Mutex;
use raft::group::entry::{CommittedLeaderId, LogId};
use raft::group::types::TypeConfig;
use raft::types::NodeId;

type Meta = SnapshotMeta<CommittedLeaderId, NodeId, EmptyNode>;
type EmptySnapshot = Snapshot<CommittedLeaderId, NodeId, EmptyNode, ()>;

/// A state machine that records only how far it has applied.
#[derive(Clone, Default)]
pub(crate) struct MinimalMachine {
    pub(crate) last: Arc<Mutex<Option<LogId>>>,
    pub(crate) membership: StoredMembership<CommittedLeaderId, NodeId, EmptyNode>,
    pub(crate) snapshot: Arc<Mutex<Option<Meta>>>,
}

impl RaftSnapshotBuilder<TypeConfig> for MinimalMachine {
    type SnapshotData = ();

    async fn build_snapshot(&mut self) -> Result<EmptySnapshot, io::Error> {
        let meta =
            Meta { last_log_id: *self.last.lock(), last_membership: self.membership.clone() };
        *self.snapshot.lock() = Some(meta.clone());
        Ok(EmptySnapshot { meta, snapshot: () })
    }
}

impl RaftStateMachine<TypeConfig> for MinimalMachine {
    type SnapshotData = ();
    type SnapshotBuilder = MinimalMachine;

    async fn applied_state(
        &mut self,
    ) -> Result<(Option<LogId>, StoredMembership<CommittedLeaderId, NodeId, EmptyNode>), io::Error>
    {
        Ok((*self.last.lock(), self.membership.clone()))
    }

    async fn apply<Strm>(&mut self, mut entries: Strm) -> Result<(), io::Error>
    where
        Strm: Stream<Item = Result<EntryResponder<TypeConfig>, io::Error>> + Unpin + OptionalSend,
    {
        while let Some(entry) = entries.next().await {
            let (entry, _) = entry?;
            *self.last.lock() = Some(entry.log_id());
            if let EntryPayload::Membership(membership) = entry.payload {
                self.membership = StoredMembership::new(*self.last.lock(), membership);
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> MinimalMachine {
        self.clone()
    }

    async fn install_snapshot(&mut self, meta: &Meta, (): ()) -> Result<(), io::Error> {
        *self.last.lock() = meta.last_log_id;
        self.membership = meta.last_membership.clone();
        *self.snapshot.lock() = Some(meta.clone());
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<EmptySnapshot>, io::Error> {
        let meta = self.snapshot.lock().clone();
        Ok(meta.map(|meta| EmptySnapshot { meta, snapshot: () }))
    }
}
