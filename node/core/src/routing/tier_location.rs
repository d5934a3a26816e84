//! Checks that the nodes agree on the bucket and prefix of tiered storage.
//!
//! Replicas drop their local blocks once the leader has uploaded them. A leader with another
//! `--tier-url` would upload objects that the other replicas cannot find, and the data would be
//! unreadable for them.

use raft::groups::Groups;
use serde::{Deserialize, Serialize};

use super::local::NODE;
use super::router::{Answerer, NodeQuestion, Router};

/// Asks a node for its bucket and prefix. The answer is empty if it has no tiered storage.
#[derive(Serialize, Deserialize)]
pub struct TierLocationQuestion;

impl Answerer for Groups {
    const SERVICE: &'static str = NODE;
    const IS_WORTH_CONNECTING: bool = false;
}

impl NodeQuestion for TierLocationQuestion {
    const NAME: &'static str = "tier-location";
    type Answerer = Groups;
    type Answer = String;

    async fn answer(self, groups: &Groups) -> Option<String> {
        Some(groups.bucket()?.location().unwrap_or_default())
    }
}

impl Router {
    /// Checks that a majority of the nodes answers, and that all answers name one location.
    ///
    /// # Errors
    /// If too few nodes answer, or one differs. The message is for the operator.
    pub async fn compare_tier_locations(&self) -> Result<(), String> {
        let answers = self.ask_all(&TierLocationQuestion).await;
        let own = answers.get(&self.node_id()).filter(|_| answers.len() > self.members().len() / 2);
        let own = own.ok_or("too few nodes have confirmed this node's --tier-url")?;
        match answers.iter().find(|(_, location)| *location != own) {
            Some((node, _)) => Err(format!("node {node} has another --tier-url")),
            None => Ok(()),
        }
    }
}
