//! Everything at once about who belongs to the cluster: a node joins, another one is drained and
//! removed, and meanwhile one side is cut off from the other and a leader is killed.

use std::rc::Rc;
use std::time::Duration;

use super::{ChaosFault, RunningFault};
use crate::stage::{ChaosStage, FaultContext};

/// Between the beginning of the change and what goes wrong with it.
const HEAD_START: Duration = Duration::from_millis(700);

pub(super) const UPHEAVAL: ChaosFault = ChaosFault {
    name: "upheaval",
    description: "a node joins and one leaves while the network is cut and a leader is killed",
    duration_s: 3..8,
    heals_s: 60,
    once: false,
    spares_majority: false,
    run: |stage, context| -> RunningFault { Box::pin(run(stage, context)) },
};

async fn run(stage: Rc<ChaosStage>, mut context: FaultContext) -> anyhow::Result<()> {
    stage.target.can_leave().await?;
    let (_, leader) = stage.any_leader(&mut context).await?;
    let joined = stage.target.join().await?;
    let leaver = stage.target.node_to_remove(&mut context.rng, Some(joined));
    let (one, other) = context.two_sides(&stage);
    let hit = stage.led_by(&[leader, leaver]).await;
    context.record_start(
        format!(
            "node {joined} joins and node {leaver} leaves; {one:?} and {other:?} are cut off from each \
             other, and node {leader} is killed"
        ),
        hit,
    );
    let leaving = stage.target.leave(leaver);
    let disruption = async {
        tokio::time::sleep(HEAD_START).await;
        let pairs = stage.both_ways(&one, &other);
        stage.cut(&pairs).await?;
        stage.target.kill(leader).await?;
        context.wait_for_end().await;
        stage.heal(&pairs).await?;
        if stage.target.members().contains(&leader) {
            stage.target.start(leader).await?;
        }
        anyhow::Ok(())
    };
    let (left, troubled) = tokio::join!(leaving, disruption);
    troubled?;
    if let Err(error) = left {
        // Without a majority a drain may have been rejected: ask for it again.
        stage.journal.note(format!("node {leaver} could not leave at once: {error:#}"));
        stage.await_ready(&stage.target.members()).await?;
        stage.target.leave(leaver).await?;
    }
    stage.await_ready(&stage.target.members()).await
}
