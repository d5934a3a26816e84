//! The task that repairs damaged payload files of running replicas, one location at a time.
//!
//! A read that fails its checksum reports the location, and waits. This task gets a good copy, and
//! writes it as a *patch*: a small file that is read in place of the damaged bytes. A payload's
//! copy comes from another replica. A chunk's list of payloads comes from its second local copy,
//! because no peer has the same list. If patches cannot help, the replica closes and is repaired
//! when it reopens.

use std::error::Error;
use std::io;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use futures::StreamExt;
use tokio::sync::Notify;
use tokio::time::Instant;
use tonic::{Code, Status};

use super::Groups;
use crate::group::{Group, GroupDeps, LocalReplica, PeerReplicas};
use crate::machine::StoredPayload;
use crate::planted::{PlantedBug, planted};
use crate::store::{DamageDiagnosis, PayloadLocation, RepairState};

/// The pause before failed repairs are retried.
const RETRY_PAUSE: Duration = Duration::from_secs(5);
/// Replicas that want to close wait for a multiple of this, by the order of their nodes.
const STAGGER_PAUSE: Duration = Duration::from_millis(200);
const NOT_OPEN: &str = "the replica cannot be opened";

type RepairResult<T> = Result<T, Box<dyn Error + Send + Sync>>;

/// Metrics of repairs and of the scrubber.
#[derive(Clone, Copy, Debug)]
pub struct RepairStats {
    /// Payloads, lists and file headers that were written again, and log segments that were
    /// retired.
    pub repaired: u64,
    /// The damaged locations whose repair has failed so far.
    pub unrepaired: usize,
    /// The bytes of payloads that the scrubber has read.
    pub scrubbed_bytes: u64,
    /// The passes that the scrubber has finished.
    pub scrub_passes: u64,
}

#[derive(Default)]
pub(super) struct RepairCounters {
    repaired: AtomicU64,
    pub(super) scrubbed_bytes: AtomicU64,
    pub(super) scrub_passes: AtomicU64,
    /// Makes the scrubber read the WAL now.
    pub(super) log_suspect: Notify,
}

impl Groups {
    /// Metrics of repairs and of the scrubber.
    pub fn repair_stats(&self) -> RepairStats {
        RepairStats {
            repaired: self.repairs.repaired.load(Ordering::Relaxed)
                + self.wal().stats().damaged_segments,
            unrepaired: self.deps.checkpointer.damage().list(RepairState::Failed).len(),
            scrubbed_bytes: self.repairs.scrubbed_bytes.load(Ordering::Relaxed),
            scrub_passes: self.repairs.scrub_passes.load(Ordering::Relaxed),
        }
    }

    /// Repairs damaged payload files until it is cancelled.
    pub async fn repair_payloads(&self) {
        let damage = self.deps.checkpointer.damage();
        let (mut retries, mut retry_at) = (Vec::new(), None);
        loop {
            // New damage goes first, because readers wait for it.
            let new = damage.list(RepairState::New).first().copied();
            if let Some(location) = new.or_else(|| retries.pop()) {
                let outcome = self.repair(location).await.unwrap_or_else(|error| {
                    if new.is_some() {
                        let PayloadLocation { group, file, at } = location;
                        tracing::error!(%group, file, at, %error,
                            "cannot repair a damaged payload file; retrying. If no good copy is \
                             left, run `millrace cluster accept-loss {}`", group.0);
                    }
                    retry_at.get_or_insert(Instant::now() + RETRY_PAUSE);
                    RepairState::Failed
                });
                damage.finish(location, outcome);
            } else if let Some(due) = retry_at {
                if tokio::time::timeout_at(due, damage.reported.notified()).await.is_err() {
                    (retries, retry_at) = (damage.list(RepairState::Failed), None);
                }
            } else {
                damage.reported.notified().await;
            }
        }
    }

    async fn repair(&self, location: PayloadLocation) -> RepairResult<RepairState> {
        let (id, file, at) = (location.group, location.file, location.at);
        let (store, open) = (&self.deps.checkpointer, self.get(id));
        let (bytes, number) = match self.diagnose(location).await? {
            DamageDiagnosis::Readable => return Ok(RepairState::Readable),
            DamageDiagnosis::Obsolete => return Ok(RepairState::Obsolete),
            DamageDiagnosis::Metadata(bytes) => (bytes.into(), None),
            DamageDiagnosis::Payload(number, stored) => {
                let group = self.wake(id).await.ok_or(NOT_OPEN)?;
                // If the group were parked between retries, each retry would cause an election.
                group.note_use();
                if group.payload(number)?.is_none() {
                    return Ok(RepairState::Obsolete);
                }
                (good_copy(&group, number, &stored).await?, Some(number))
            }
            DamageDiagnosis::ListLost(numbers) => {
                let Some(group) = open else {
                    // Opening the replica may replace its files, and outdate this diagnosis.
                    self.wake(id).await.ok_or(NOT_OPEN)?.note_use();
                    return Box::pin(self.repair(location)).await;
                };
                let reason = "a payload file or both copies of a list are lost";
                return close_if_spare(
                    &self.deps,
                    &group,
                    &numbers,
                    reason,
                    LocalReplica::close_for_repair,
                )
                .await;
            }
        };
        if !store.run(id, move |store| store.patch(location, &bytes)).await? {
            let group = self.wake(id).await.ok_or(NOT_OPEN)?;
            let reason = "the replica has too many patches";
            let close =
                |replica: &LocalReplica, reason: &str| replica.fail(&io::Error::other(reason));
            return close_if_spare(&self.deps, &group, &[number.ok_or(reason)?], reason, close)
                .await;
        }
        tracing::warn!(group = %id, file, at, number, "repaired a damaged payload file");
        self.repairs.repaired.fetch_add(1, Ordering::Relaxed);
        if at >= StoredPayload::RECIPE.into() {
            // These bytes are in a WAL segment, which the log may still use.
            self.repairs.log_suspect.notify_one();
        }
        Ok(RepairState::Readable)
    }

    pub(super) async fn diagnose(
        &self,
        location: PayloadLocation,
    ) -> RepairResult<DamageDiagnosis> {
        let (id, store) = (location.group, &self.deps.checkpointer);
        // A quarantined replica is repaired when it opens.
        if self.quarantine_of(id).is_some() {
            return Ok(DamageDiagnosis::Obsolete);
        }
        if let Some(numbers) = store.run(id, move |it| Ok(it.lost_with_file(location))).await? {
            return Ok(if numbers.is_empty() {
                DamageDiagnosis::Obsolete
            } else {
                DamageDiagnosis::ListLost(numbers)
            });
        }
        Ok(match store.run(id, move |store| store.contents_to_repair(location)).await? {
            Some(contents) => self.deps.env.io.run(move || contents.diagnose(location.at)).await?,
            None => DamageDiagnosis::Obsolete,
        })
    }
}

/// Returns the first member's copy of a payload that matches what is known of the damaged one.
async fn good_copy(group: &Group, number: u64, damaged: &StoredPayload) -> RepairResult<Bytes> {
    let mut copies = group.copies(number + u64::from(planted(PlantedBug::RepairMisplaced)));
    let (mut reasons, mut is_final) = (Vec::new(), true);
    while let Some((node, copy)) = copies.next().await {
        let code = copy.as_ref().err().map(Status::code);
        is_final &= matches!(code, Some(Code::DataLoss | Code::OutOfRange));
        match copy {
            Ok(record) if damaged.matches(&record) => return Ok(record),
            Ok(_) => reasons.push(format!("node {node}: its copy differs")),
            Err(status) => reasons.push(format!("node {node}: {}", status.message())),
        }
    }
    group.replica().note_failed_repair(is_final);
    Err(format!("no good copy of payload {number} ({})", reasons.join("; ")).into())
}

/// Calls `close` on a replica that patches cannot repair, if its group can spare it. All other
/// voters must be in service, and one must have the last of the affected payloads.
///
/// While a replica checks this, it reports itself as out of service. So if two check at the same
/// time, at most one closes. Their checks are staggered, so that one can succeed.
async fn close_if_spare(
    deps: &GroupDeps,
    group: &Group,
    numbers: &[u64],
    reason: &str,
    close: fn(&LocalReplica, &str),
) -> RepairResult<RepairState> {
    let is_needed = |number: &&u64| !matches!(group.payload(**number), Ok(None));
    let Some(&number) = numbers.iter().rfind(is_needed) else {
        return Ok(RepairState::Obsolete);
    };
    let mut voters = group.members().0;
    tokio::time::sleep(STAGGER_PAUSE * voters.range(..group.node_id()).count() as u32).await;
    voters.remove(&group.node_id());
    let copies: Vec<_> = group.copies(number).collect().await;
    let mut may_close = copies.iter().any(|(node, copy)| voters.contains(node) && copy.is_ok());
    group.wants_to_close.store(may_close, Ordering::SeqCst);
    let mut others = PeerReplicas::new(deps, group.id());
    for node in voters {
        may_close = may_close && others.log(node, &[]).await.is_some_and(|it| it.is_in_service);
    }
    if !may_close {
        group.wants_to_close.store(false, Ordering::SeqCst);
        return Err(format!("{reason}, and the group cannot spare this replica").into());
    }
    close(group.replica(), reason);
    Ok(RepairState::Obsolete)
}
