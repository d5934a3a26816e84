//! Measures the log's durable 1 KiB appends per second, and how well group commit batches them.
//!
//! By default 64 writers share 16 groups, and each waits for its append before the next one. The
//! second round shows the speed on recycled segment files. Run it with:
//!
//! ```text
//! cargo bench -p raft-wal --bench wal_bench -- [directory] [seconds] [writers]
//! ```

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use bytes::Bytes;
use raft_env::Env;
use raft_types::{GroupId, LogIndex};
use raft_wal::{GroupLog, Wal, WalOptions};
use tokio::sync::{Mutex, oneshot};

const WRITERS: u64 = 64;
const GROUPS: u64 = 16;
const BODY_BYTES: usize = 1024;
/// A group purges after this many entries, so that segments are recycled.
const PURGE_EVERY: u64 = 10_000;
const SECONDS_MAX: u64 = 60;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut args = std::env::args().skip(1).filter(|word| word != "--bench");
    let directory = args.next().map_or_else(
        || std::env::temp_dir().join(format!("wal-bench-{}", std::process::id())),
        PathBuf::from,
    );
    let seconds = args.next().map_or(Ok(5), |text| text.parse())?.min(SECONDS_MAX);
    let writers = args.next().map_or(Ok(WRITERS), |text| text.parse())?;
    let runtime = tokio::runtime::Builder::new_multi_thread().build()?;
    let wal = Wal::open(&Env::real()?, &directory, WalOptions::default())?;
    for round in ["first use of the files", "recycled files"] {
        let before = wal.stats();
        let started = Instant::now();
        let count = runtime.block_on(run(&wal, writers, Duration::from_secs(seconds)))?;
        let (took, after) = (started.elapsed(), wal.stats());
        let batches = (after.batches - before.batches).max(1);
        println!(
            "{round}: {:.0} appends/s, {} batches of {:.1} records, {:.0} us a batch, {} segments",
            count as f64 / took.as_secs_f64(),
            batches,
            (after.records - before.records) as f64 / batches as f64,
            (after.sync_ns - before.sync_ns) as f64 / batches as f64 / 1000.0,
            after.live_segments,
        );
    }
    runtime.block_on(wal.close())?;
    std::fs::remove_dir_all(&directory)?;
    Ok(())
}

async fn run(wal: &Wal, writers: u64, span: Duration) -> Result<u64, Box<dyn std::error::Error>> {
    let count = Arc::new(AtomicU64::new(0));
    let end = Instant::now() + span;
    let mut groups = Vec::new();
    for group in 0..GROUPS {
        let log = wal.group(GroupId(group));
        let next = log.range().end;
        groups.push(Arc::new(BenchGroup { log, next: Mutex::new(next) }));
    }
    let mut tasks = Vec::new();
    for writer in 0..writers {
        let group = groups[(writer % GROUPS) as usize].clone();
        let count = count.clone();
        tasks.push(tokio::spawn(async move {
            while Instant::now() < end {
                group.append().await;
                count.fetch_add(1, Ordering::Relaxed);
            }
        }));
    }
    for task in tasks {
        task.await?;
    }
    Ok(count.load(Ordering::Relaxed))
}

struct BenchGroup {
    log: GroupLog,
    next: Mutex<u64>,
}

impl BenchGroup {
    async fn append(&self) {
        let (done, durable) = oneshot::channel();
        {
            let mut next = self.next.lock().await;
            let body = Bytes::from(vec![7; BODY_BYTES]);
            let answer = Box::new(move |result| drop(done.send(result)));
            self.log.append(LogIndex(*next), vec![body], answer).expect("the log takes it");
            *next += 1;
            if next.is_multiple_of(PURGE_EVERY) {
                let last = LogIndex(*next - 1);
                self.log.purge(last, Bytes::new()).expect("the log takes it");
            }
        }
        let result = durable.await.expect("every callback is called");
        result.expect("the append is durable");
    }
}
