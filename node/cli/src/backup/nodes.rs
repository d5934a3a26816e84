//! Calls to the nodes of one cluster. A failure that may pass is a [`TransientError`] error.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::{anyhow, ensure};
use bytes::Bytes;
use futures::future::join_all;
use node_cluster::admin::backup::MESSAGE_BYTES_MAX;
use node_cluster::admin::backup::pb::backup_client::BackupClient;
use node_cluster::admin::backup::pb::{Call, Description, Position};
use node_cluster::cluster::handshake_client::{rejected, root_cause};
use prost::Message;
use raft::command::catalog::RestoreBackup;
use raft::env::Env;
use raft::peers::pb::{SnapshotChunk, SnapshotRequest};
use raft::types::GroupId;
use tonic::transport::Channel;
use tonic::{Code, Response, Status};

/// The timeout of a call without data.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout for reading a chunk.
const READ_TIMEOUT: Duration = Duration::from_secs(60);
/// The timeout for writing one. After the last, the node loads the whole state.
const WRITE_TIMEOUT: Duration = Duration::from_secs(600);
/// The pause grows by this with each retry. All pauses add up to about a minute.
const PAUSE_STEP: Duration = Duration::from_millis(250);
pub(super) const RETRIES_MAX: u32 = 20;

/// An error after which a retry may succeed.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(super) struct TransientError(pub(super) String);

/// Repeats `work` while its errors are transient.
pub(super) async fn retry<T>(work: impl AsyncFn() -> anyhow::Result<T>) -> anyhow::Result<T> {
    retry_up_to(RETRIES_MAX, work).await
}

pub(super) async fn retry_up_to<T>(
    retries_max: u32,
    work: impl AsyncFn() -> anyhow::Result<T>,
) -> anyhow::Result<T> {
    let mut retries = 0;
    loop {
        match Box::pin(work()).await {
            Err(error) if error.is::<TransientError>() && retries < retries_max => retries += 1,
            result => return result,
        }
        tokio::time::sleep(PAUSE_STEP * retries).await;
    }
}

pub(super) struct BackupNodes {
    env: Env,
    /// The cluster, as the first node has described it.
    pub(super) about: Description,
    /// The connections whose last call was answered.
    clients: RefCell<BTreeMap<String, BackupClient<Channel>>>,
}

impl BackupNodes {
    pub(super) async fn connect(env: Env, server: &str) -> anyhow::Result<BackupNodes> {
        let mut nodes =
            BackupNodes { env, about: Description::default(), clients: RefCell::default() };
        let servers = Vec::from_iter(server.split(',').map(str::to_owned));
        let describe = async |node: &str| nodes.describe(node, GroupId::CATALOG.0).await;
        let about = nodes.first(&servers, describe).await;
        nodes.about = match about {
            Err(error) if error.is::<TransientError>() => {
                return Err(error.context("no node answers; --server selects another"));
            }
            about => about?,
        };
        let (level, known) = (nodes.about.level, nodes.env.level);
        ensure!(
            level <= known.0,
            "the cluster has level {level}, and this command knows levels up to {known}: use the \
             version of Millrace that the nodes run"
        );
        Ok(nodes)
    }

    pub(super) async fn describe(&self, node: &str, group: u64) -> anyhow::Result<Description> {
        let call = self.call(group, Bytes::new());
        self.send(node, REQUEST_TIMEOUT, async |it| it.describe(call).await).await
    }

    /// The answers of those `nodes` that are reachable.
    pub(super) async fn describe_all(&self, nodes: &[String], group: u64) -> Vec<Description> {
        let answers = join_all(nodes.iter().map(|node| self.describe(node, group))).await;
        answers.into_iter().flatten().collect()
    }

    /// The addresses of a group's members; none if it was deleted.
    pub(super) async fn members(&self, group: u64) -> anyhow::Result<Vec<String>> {
        Ok(self.any(async |node| self.describe(node, group).await).await?.members)
    }

    /// Whether a majority is parked at this term and index. No later entry is committed then.
    pub(super) async fn is_parked_at(
        &self,
        members: &[String],
        group: u64,
        at: (u64, u64),
    ) -> bool {
        let agrees = |it: &&Description| {
            it.members == members && it.parked.as_ref().is_some_and(|it| (it.term, it.index) == at)
        };
        let answers = self.describe_all(members, group).await;
        let agreeing = BTreeSet::from_iter(answers.iter().filter(agrees).map(|it| it.node));
        agreeing.len() > members.len() / 2
    }

    /// A group's leader and position. A parked group is opened.
    pub(super) async fn leader(
        &self,
        members: &[String],
        group: u64,
    ) -> anyhow::Result<(String, Position)> {
        let inspect = async |node: &str| {
            let call = self.call(group, Bytes::new());
            let position =
                self.send(node, REQUEST_TIMEOUT, async |it| it.inspect(call).await).await?;
            Ok((node.to_owned(), position))
        };
        self.first(members, inspect).await
    }

    /// Keeps a queue from sending messages to others, for a few seconds.
    pub(super) async fn pause(&self, group: u64) -> anyhow::Result<()> {
        let pause = async |node: &str| {
            let call = Call { pause: true, ..self.call(group, Bytes::new()) };
            self.send(node, REQUEST_TIMEOUT, async |it| it.inspect(call).await).await
        };
        self.first(&self.members(group).await?, pause).await.map(drop)
    }

    pub(super) async fn read(
        &self,
        node: &str,
        group: u64,
        request: &SnapshotRequest,
    ) -> anyhow::Result<SnapshotChunk> {
        let call = self.call(group, request.encode_to_vec().into());
        let answer = self.send(node, READ_TIMEOUT, async |it| it.read(call).await).await?;
        Ok(SnapshotChunk::decode(answer.message)?)
    }

    pub(super) async fn write(&self, node: &str, group: u64, chunk: Bytes) -> anyhow::Result<()> {
        let call = self.call(group, chunk);
        self.send(node, WRITE_TIMEOUT, async |it| it.write(call).await).await?;
        Ok(())
    }

    pub(super) async fn advance(&self, command: &RestoreBackup) -> anyhow::Result<()> {
        let advance = async |node: &str| {
            let call = self.call(GroupId::CATALOG.0, command.encode_to_vec().into());
            self.send(node, READ_TIMEOUT, async |it| it.advance(call).await).await
        };
        retry(async || self.any(&advance).await).await.map(drop)
    }

    async fn any<T>(&self, call: impl AsyncFn(&str) -> anyhow::Result<T>) -> anyhow::Result<T> {
        let mut all = BTreeSet::from_iter(self.clients.borrow().keys().cloned());
        all.extend(self.about.members.iter().cloned());
        self.first(&Vec::from_iter(all), call).await
    }

    /// Asks one node after the other, connected ones first.
    async fn first<T>(
        &self,
        nodes: &[String],
        call: impl AsyncFn(&str) -> anyhow::Result<T>,
    ) -> anyhow::Result<T> {
        let mut nodes = Vec::from_iter(nodes);
        nodes.sort_by_key(|node| !self.clients.borrow().contains_key(*node));
        let mut problems = Vec::new();
        for node in nodes {
            match call(node).await {
                Err(error) if error.is::<TransientError>() => problems.push(error.to_string()),
                result => return result,
            }
        }
        Err(TransientError(problems.join("; ")).into())
    }

    fn call(&self, group: u64, message: Bytes) -> Call {
        Call { cluster: self.about.cluster.clone(), group, message, pause: false }
    }

    async fn send<T>(
        &self,
        node: &str,
        timeout: Duration,
        call: impl AsyncFnOnce(&mut BackupClient<Channel>) -> Result<Response<T>, Status>,
    ) -> anyhow::Result<T> {
        let transient = |reason: &str| TransientError(format!("{node}: {reason}"));
        let known = self.clients.borrow().get(node).cloned();
        let mut client = match known {
            Some(client) => client,
            None => {
                let channel = raft::peers::connect(self.env.net.clone(), node).await;
                let channel = channel.map_err(|error| transient(&root_cause(&error)))?;
                BackupClient::new(channel).max_decoding_message_size(MESSAGE_BYTES_MAX)
            }
        };
        let answer = tokio::time::timeout(timeout, Box::pin(call(&mut client))).await;
        self.clients.borrow_mut().remove(node);
        let answer = answer.map_err(|_| transient("the node does not answer"))?;
        // Only errors of the transport have a source.
        if answer.as_ref().err().and_then(std::error::Error::source).is_none() {
            self.clients.borrow_mut().insert(node.to_owned(), client);
        }
        answer.map(Response::into_inner).map_err(|status| match status.code() {
            Code::Unimplemented => anyhow!("{node} runs a version without backups"),
            Code::InvalidArgument | Code::PermissionDenied => anyhow!(rejected(&status)),
            _ => transient(&rejected(&status)).into(),
        })
    }
}
