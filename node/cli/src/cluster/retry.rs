//! `millrace cluster retry`: reopens quarantined replicas and reports the outcome of each.

use node_cluster::admin::pb::retried::State;
use node_cluster::admin::{names, pb};
use raft::types::GroupId;

use super::admin_client::{AdminClient, operator_error};
use crate::OutputFormat;

impl AdminClient {
    pub(super) async fn retry(
        &mut self,
        selector: &str,
        node: Option<u64>,
        from_peer: bool,
        output: OutputFormat,
    ) -> anyhow::Result<()> {
        let group = names::number(selector);
        let request = pb::RetryRequest {
            group,
            queue: group.is_none().then(|| selector.to_owned()),
            node,
            from_peer,
            here: false,
        };
        let replicas = self.0.retry(request).await.map_err(operator_error)?.into_inner().replicas;
        match output {
            OutputFormat::Json => println!("{}", serde_json::to_string_pretty(&replicas)?),
            OutputFormat::Table => {
                replicas.iter().for_each(|replica| println!("{}", outcome(replica)))
            }
        }
        let was_any = replicas.iter().any(|r| r.state() != State::NotQuarantined);
        anyhow::ensure!(was_any, "no replica of {selector} was quarantined");
        let failed =
            replicas.iter().any(|r| matches!(r.state(), State::Quarantined | State::Unreachable));
        anyhow::ensure!(!failed, "not every replica of {selector} could be opened");
        Ok(())
    }
}

/// A replica's outcome in human-readable form.
fn outcome(replica: &pb::Retried) -> String {
    let (group, node, reason) = (GroupId(replica.group), replica.node, &replica.reason);
    match replica.state() {
        State::NotQuarantined => format!("{group} on node {node}: not quarantined"),
        State::Open => format!("{group} on node {node}: open"),
        State::Opening => format!("{group} on node {node}: opening: {reason}"),
        State::Quarantined => format!("{group} on node {node}: quarantined again: {reason}"),
        State::Unreachable | State::Unspecified => {
            format!("{group} on node {node}: no response: {reason}")
        }
    }
}
