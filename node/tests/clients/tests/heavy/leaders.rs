//! The leader of a shard dies again and again. Whoever reads the shard gets all records in order,
//! and who reads it with a plain SDK gets each once.

use harness::root;
use harness::streams::STREAM;

use super::application::ConsumerApplication;
use super::producer::Producer;
use super::stage::HeavyStage;
use crate::tools::venv;

const KILLS: usize = 10;
/// Records that are written after each death before the node comes back.
const PROGRESS: usize = 60;

#[tokio::test(flavor = "multi_thread")]
async fn readers_get_all_records_while_leaders_die() {
    let mut stage = HeavyStage::new(1).await;
    let mut traffic = venv::script("kinesis/traffic.py");
    root::sign_in(&mut traffic).args([&format!("http://{}", stage.address), STREAM]);
    let mut traffic = Producer::start(traffic, stage.directory());
    let mut application = ConsumerApplication::start(&stage, "subscribes", "fan-out");
    application.until_reading(&stage.open_shards());

    for death in 0..KILLS {
        let victim = stage.cluster.leader_of(STREAM);
        println!("death {death}: node {}", victim + 1);
        stage.cluster.kill(victim);
        traffic.progress(PROGRESS);
        stage.cluster.restart(&[victim]);
    }
    application.finish(&traffic.finish());
}
