//! The question for a node's recent load.

use std::time::Duration;

use node_core::routing::router::NodeQuestion;
use serde::{Deserialize, Serialize};

use super::{AdminState, LoadSample};

/// Asks for the samples up to this age. Each comes with its age, so the nodes' clocks may differ.
#[derive(Serialize, Deserialize)]
pub struct ReadLoad(pub Duration);

impl NodeQuestion for ReadLoad {
    const NAME: &'static str = "load";
    const TIMEOUT: Duration = Duration::from_secs(2);
    type Answerer = AdminState;
    type Answer = Vec<(Duration, LoadSample)>;

    async fn answer(self, admin: &AdminState) -> Option<Self::Answer> {
        Some(admin.node.live.history.recent(admin.node.env.uptime.uptime(), self.0))
    }
}
