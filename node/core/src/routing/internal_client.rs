//! A typed client for the commands that a node issues itself, outside any client's call.
//!
//! Workers use it to reach groups on any node. Each method encodes one kind's command, sends it
//! through the router, and decodes the reply. The router may retry, so a command must either be
//! safe to repeat or carry an invocation: the idempotency key by which a machine recognises a
//! retry.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use prost::Message;
use raft::command::catalog::{CatalogAnswer, CatalogCommand, CatalogOp, CatalogReply, ShardPhase};
use raft::command::events::{EventsCommand, EventsOp, EventsReply};
use raft::command::items::{ItemsAnswer, ItemsCommand, ItemsOp, ItemsReply};
use raft::command::queue::{QueueCommand, QueueOp};
use raft::command::shard::{
    ReadRecords, RecordsPage, ShardAnswer, ShardCommand, ShardOp, ShardRejection, ShardReply,
};
use raft::command::topic::{
    ListTopicSubscriptions, ListedSubscriptions, TopicAnswer, TopicCommand, TopicOp, TopicReply,
};
use raft::machine::MachineReply;
use raft::types::{GroupId, NodeId};

use super::catalog::{CatalogView, Partition, replicas};
use super::router::{RouteError, RoutedCommand, Router};

/// Issues a node's own commands.
#[derive(Clone)]
pub struct InternalClient {
    /// Knows the nodes that have a group's replicas.
    pub catalog: Arc<CatalogView>,
    /// Finds a group's leader, and retries.
    pub router: Arc<Router>,
}

impl InternalClient {
    /// Executes a command on a queue partition.
    ///
    /// # Errors
    /// The router's errors. [`RouteError::Unavailable`] if the leader does not know the
    /// command.
    pub async fn queue(&self, group: GroupId, op: QueueOp) -> Result<(), RouteError> {
        self.queue_once(group, Bytes::new(), op).await
    }

    /// Executes a command on a topic.
    ///
    /// # Errors
    /// As for [`InternalClient::queue`].
    pub async fn topic(&self, group: GroupId, op: TopicOp) -> Result<(), RouteError> {
        self.route_to_partition(group, TopicCommand::encoded(op)).await.map(drop)
    }

    /// Executes a command on a queue partition once, however often it is retried with the same
    /// invocation.
    ///
    /// # Errors
    /// As for [`InternalClient::queue`].
    pub fn queue_once(
        &self,
        group: GroupId,
        invocation: Bytes,
        op: QueueOp,
    ) -> BoxFuture<'_, Result<(), RouteError>> {
        Box::pin(async move {
            let command = QueueCommand { invocation, op: Some(op) };
            self.route_to_partition(group, command.encode_to_vec().into()).await.map(drop)
        })
    }

    /// Reads subscriptions of a topic.
    ///
    /// # Errors
    /// As for [`InternalClient::queue`].
    pub async fn subscriptions(
        &self,
        topic: GroupId,
        list: ListTopicSubscriptions,
    ) -> Result<ListedSubscriptions, RouteError> {
        let command = TopicCommand::encoded(TopicOp::List(list));
        let reply = self.route_to_partition(topic, command).await?;
        let answer = reply.into_message().and_then(|reply: TopicReply| reply.answer);
        match answer {
            Some(TopicAnswer::Listed(listed)) => Ok(listed),
            _ => Err(RouteError::Unavailable(topic)),
        }
    }

    /// Executes a command on a group of events. A retry takes no effect, unless `invocation` is
    /// empty.
    ///
    /// # Errors
    /// As for [`InternalClient::queue`].
    pub fn events(
        &self,
        group: GroupId,
        invocation: Bytes,
        op: EventsOp,
    ) -> BoxFuture<'_, Result<EventsReply, RouteError>> {
        Box::pin(async move {
            let op = Some(op);
            let command = EventsCommand { invocation, op }.encode_to_vec();
            let reply = self.route_to_partition(group, command.into()).await?;
            reply.into_message().ok_or(RouteError::Unavailable(group))
        })
    }

    /// Executes a command on a group of items.
    ///
    /// # Errors
    /// As for [`InternalClient::queue`].
    pub fn items(
        &self,
        group: GroupId,
        op: ItemsOp,
    ) -> BoxFuture<'_, Result<ItemsAnswer, RouteError>> {
        Box::pin(async move {
            let reply = self.route_to_partition(group, ItemsCommand::encoded(op)).await?;
            let answer = reply.into_message().and_then(|reply: ItemsReply| reply.answer);
            answer.ok_or(RouteError::Unavailable(group))
        })
    }

    /// Executes a command on a shard.
    ///
    /// # Errors
    /// As for [`InternalClient::queue`].
    pub async fn shard(&self, group: GroupId, op: ShardOp) -> Result<ShardAnswer, RouteError> {
        self.shard_once(group, Bytes::new(), op).await
    }

    /// Like [`InternalClient::queue_once`], for a shard.
    ///
    /// # Errors
    /// As for [`InternalClient::queue`].
    pub fn shard_once(
        &self,
        group: GroupId,
        invocation: Bytes,
        op: ShardOp,
    ) -> BoxFuture<'_, Result<ShardAnswer, RouteError>> {
        Box::pin(async move {
            let op = Some(op);
            let command = ShardCommand { invocation, op }.encode_to_vec();
            let reply = self.route_to_partition(group, command.into()).await?;
            let answer = reply.into_message().and_then(|reply: ShardReply| reply.answer);
            answer.ok_or(RouteError::Unavailable(group))
        })
    }

    /// Reads records from a shard, waiting up to `wait` for the first. The shard may reject the
    /// read.
    ///
    /// # Errors
    /// As for [`InternalClient::queue`]; [`RouteError::NoSuchGroup`] if the shard is gone.
    pub fn records<'a>(
        &'a self,
        shard: &'a Partition,
        request: ReadRecords,
        wait: Duration,
    ) -> BoxFuture<'a, Result<Result<RecordsPage, ShardRejection>, RouteError>> {
        Box::pin(async move {
            let command = RoutedCommand {
                group: shard.group,
                replicas: shard.replicas.clone(),
                bytes: ShardCommand::encoded(ShardOp::Read(request)),
                receive: Some(wait),
            };
            let reply = self.router.command(command).await?;
            match reply.into_message().and_then(|reply: ShardReply| reply.answer) {
                Some(ShardAnswer::Records(records)) => Ok(Ok(records)),
                Some(ShardAnswer::Rejected(rejection)) => {
                    Ok(Err(ShardRejection::try_from(rejection).unwrap_or_default()))
                }
                _ => Err(RouteError::Unavailable(shard.group)),
            }
        })
    }

    /// Executes an encoded command on a group of any kind, and decodes its reply. `wait` is set for
    /// a receive, and holds how long it may wait for data.
    ///
    /// # Errors
    /// As for [`InternalClient::queue`].
    pub async fn execute<R: Message + Default + 'static>(
        &self,
        group: GroupId,
        bytes: Bytes,
        wait: Option<Duration>,
    ) -> Result<R, RouteError> {
        let command = RoutedCommand { group, replicas: self.replicas(group), bytes, receive: wait };
        let reply = self.router.command(command).await?;
        reply.into_message().ok_or(RouteError::Unavailable(group))
    }

    async fn route_to_partition(
        &self,
        group: GroupId,
        command: Bytes,
    ) -> Result<MachineReply, RouteError> {
        self.route(group, self.replicas(group), command).await
    }

    fn replicas(&self, group: GroupId) -> Arc<[NodeId]> {
        self.catalog.read(|c| c.group(group).map(replicas)).unwrap_or_default().into()
    }

    /// Executes a command on the catalog, which may reject it. New resources and groups need room.
    /// Other changes record progress, such as that of a deletion, and need none.
    ///
    /// # Errors
    /// As for [`InternalClient::queue`].
    pub fn catalog(&self, op: CatalogOp) -> BoxFuture<'_, Result<CatalogAnswer, RouteError>> {
        Box::pin(async move {
            let adds_groups = match &op {
                CatalogOp::CreateResource(_) | CatalogOp::AddPartitions(_) => true,
                CatalogOp::SetStream(set) => set
                    .stream
                    .iter()
                    .flat_map(|stream| &stream.shards)
                    .any(|shard| shard.group == 0 && shard.phase() != ShardPhase::Closed),
                _ => false,
            };
            let room = adds_groups.then(|| self.router.accounts().catalog_room());
            let command = CatalogCommand { room, ..CatalogCommand::new(Bytes::new(), op) };
            let no_replicas = Arc::from([] as [NodeId; 0]);
            let reply =
                self.route(GroupId::CATALOG, no_replicas, command.encode_to_vec().into()).await?;
            let answer = reply.into_message().and_then(|reply: CatalogReply| reply.answer);
            answer.ok_or(RouteError::Unavailable(GroupId::CATALOG))
        })
    }

    async fn route(
        &self,
        group: GroupId,
        replicas: Arc<[NodeId]>,
        bytes: Bytes,
    ) -> Result<MachineReply, RouteError> {
        let command = RoutedCommand { group, replicas, bytes, receive: None };
        match self.router.command(command).await? {
            reply @ MachineReply::Answer(_) => Ok(reply),
            MachineReply::Unintelligible | MachineReply::Pending(_) => {
                Err(RouteError::Unavailable(group))
            }
        }
    }
}
