//! Compares what the cluster has acknowledged with what the shop's consumers got. It does no I/O.
//!
//! An order counts once for each queue that must deliver it. Only open messages are kept.

use std::collections::{BTreeMap, BTreeSet};

use api_admin::Demo;
use raft::env::Env;
use serde_json::Value;

use super::REGION;

/// The attribute that names a message's run and order. It survives an edit of the body.
pub(super) const TICKET: &str = "ticket";
/// The shop takes no orders while this many messages are open.
const OPEN_MAX: usize = 1_000;
/// An audit reads the queues one after another, so a single one can miss a message that moves.
const MISSES_MAX: u32 = 3;
/// After this long without a complete audit, the count of lost messages is unknown.
const AUDIT_LIFETIME_MS: u64 = 10_000;
/// The retention period in `shop.toml`.
const RETENTION_MS: u64 = 3_600_000;

/// A queue, and an order's number.
pub(super) type OrderKey = (&'static str, u64);

#[derive(Default)]
pub(in crate::dev) struct OrderLedger {
    /// Tells this run's messages from those in kept data, which are not counted.
    run: String,
    open: BTreeMap<OrderKey, Entry>,
    acknowledged: u64,
    lost: u64,
    expired: u64,
    duplicates: u64,
    /// Until when every open message is accounted for.
    audited_ms: Option<u64>,
    /// How many messages were delivered when a node was first stopped.
    delivered_at_stop: Option<u64>,
    audits_since_stop: u32,
    /// Why the last audit failed.
    pub(super) audit_error: Option<String>,
    pub(super) has_function: bool,
    pub(super) is_released: bool,
    pub(super) is_corrected: bool,
}

#[derive(Default)]
struct Entry {
    sent_ms: u64,
    /// Since when audits cannot tell where it is.
    hidden_since_ms: Option<u64>,
    /// `None` during the send. After a failed send, the message may or may not arrive.
    is_acknowledged: Option<bool>,
    /// The id of the message that a consumer got, while its deletion is unconfirmed.
    delivered_as: Option<String>,
    misses: u32,
}

/// What a complete audit saw.
#[derive(Default)]
pub(super) struct AuditFindings {
    /// The open messages whose sends had ended before the audit.
    pub(super) audit_keys: Vec<OrderKey>,
    pub(super) found: BTreeSet<OrderKey>,
    /// The queues that may have messages where no peek sees them.
    pub(super) in_transit: BTreeSet<&'static str>,
}

impl OrderLedger {
    pub(super) fn new(env: &Env) -> OrderLedger {
        OrderLedger {
            run: format!("{:08x}", env.random.next_u64() >> 32),
            ..OrderLedger::default()
        }
    }

    pub(in crate::dev) fn report(&self, now_ms: u64) -> Demo {
        let is_known = self.audited_ms.is_some_and(|at| now_ms.abs_diff(at) < AUDIT_LIFETIME_MS);
        let delivered = self.delivered_count();
        Demo {
            run: self.run.clone(),
            region: REGION.to_owned(),
            acknowledged: self.acknowledged,
            delivered,
            pending: self.outstanding_count(),
            expired: self.expired,
            lost: is_known.then_some(self.lost),
            obstacle: self.audit_error.clone().filter(|_| !is_known),
            duplicates: self.duplicates,
            has_function: self.has_function,
            is_released: self.is_released,
            is_repaired: self.is_corrected,
            delivered_since_stop: self.delivered_at_stop.map(|before| delivered - before),
            // One of these audits may have begun before the stop.
            is_checked_since_stop: self.audits_since_stop > MISSES_MAX,
        }
    }

    pub(in crate::dev) fn node_stopped(&mut self) {
        self.delivered_at_stop = self.delivered_at_stop.or(Some(self.delivered_count()));
    }

    pub(super) fn is_full(&self) -> bool {
        self.open.len() >= OPEN_MAX
    }

    pub(super) fn ticket(&self, order: u64) -> String {
        format!("{}-{order}", self.run)
    }

    /// The order in a message's attributes, if the message is of this run.
    pub(super) fn order_of(&self, attributes: &Value) -> Option<u64> {
        let (run, order) = attributes[TICKET]["StringValue"].as_str()?.split_once('-')?;
        order.parse().ok().filter(|_| run == self.run)
    }

    /// Precedes the send, because a consumer may be faster than the acknowledgement.
    pub(super) fn record_send_start(&mut self, queues: &[&'static str], order: u64, sent_ms: u64) {
        for queue in queues {
            self.open.insert((queue, order), Entry { sent_ms, ..Entry::default() });
        }
    }

    pub(super) fn sent(&mut self, queues: &[&'static str], order: u64, is_acknowledged: bool) {
        for queue in queues {
            self.acknowledged += u64::from(is_acknowledged);
            if let Some(entry) = self.open.get_mut(&(*queue, order)) {
                entry.is_acknowledged = Some(is_acknowledged);
            }
        }
    }

    /// A message may return until its deletion is acknowledged. Any other repeat is a duplicate.
    pub(super) fn delivered(&mut self, key: OrderKey, message_id: &str) {
        let entry = self.open.get_mut(&key);
        let first = entry.map(|it| it.delivered_as.get_or_insert_with(|| message_id.to_owned()));
        self.duplicates += u64::from(first.is_none_or(|first| first != message_id));
    }

    pub(super) fn deleted(&mut self, key: OrderKey) {
        self.open.remove(&key);
    }

    pub(super) fn audit_keys(&self) -> Vec<OrderKey> {
        let ended = self.open.iter().filter(|(_, entry)| entry.is_acknowledged.is_some());
        ended.map(|(key, _)| *key).collect()
    }

    pub(super) fn audited(&mut self, findings: &AuditFindings, now_ms: u64) {
        let mut audited_ms = now_ms;
        if self.delivered_at_stop.is_some() {
            self.audits_since_stop = self.audits_since_stop.saturating_add(1);
        }
        for key in &findings.audit_keys {
            let Some(entry) = self.open.get_mut(key) else { continue };
            if findings.found.contains(key) {
                (entry.misses, entry.hidden_since_ms) = (0, None);
            } else if !findings.in_transit.contains(key.0) {
                (entry.misses, entry.hidden_since_ms) = (entry.misses + 1, None);
            } else if entry.is_outstanding() {
                audited_ms = audited_ms.min(*entry.hidden_since_ms.get_or_insert(now_ms));
                self.audit_error = Some(format!("{} has messages in transit", key.0));
            }
            if entry.misses == MISSES_MAX {
                let has_expired = now_ms >= entry.sent_ms + RETENTION_MS;
                let count = if has_expired { &mut self.expired } else { &mut self.lost };
                *count += u64::from(entry.is_outstanding());
                self.open.remove(key);
            }
        }
        self.audited_ms = Some(audited_ms);
    }

    fn outstanding_count(&self) -> u64 {
        self.open.values().filter(|entry| entry.is_outstanding()).count() as u64
    }

    /// Only a consumer or an audit ends a debt.
    fn delivered_count(&self) -> u64 {
        self.acknowledged - self.outstanding_count() - self.lost - self.expired
    }
}

impl Entry {
    fn is_outstanding(&self) -> bool {
        self.is_acknowledged == Some(true) && self.delivered_as.is_none()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: OrderKey = ("queue", 1);

    fn with_one_send(is_acknowledged: bool) -> OrderLedger {
        let mut ledger = OrderLedger::default();
        ledger.record_send_start(&[KEY.0], KEY.1, 0);
        ledger.sent(&[KEY.0], KEY.1, is_acknowledged);
        ledger
    }

    /// Returns the counts of lost, expired and open messages after three such audits.
    fn audit(
        ledger: &mut OrderLedger,
        mut findings: AuditFindings,
        now_ms: u64,
    ) -> (u64, u64, usize) {
        for _ in 0..MISSES_MAX {
            findings.audit_keys = ledger.audit_keys();
            ledger.audited(&findings, now_ms);
        }
        let report = ledger.report(now_ms);
        (report.lost.unwrap(), report.expired, ledger.open.len())
    }

    #[test]
    fn a_message_is_lost_only_if_it_is_owed_and_can_be_nowhere() {
        let ledger = &mut with_one_send(true);
        let found = AuditFindings { found: [KEY].into(), ..AuditFindings::default() };
        assert_eq!(audit(ledger, found, 1), (0, 0, 1));
        let moving = AuditFindings { in_transit: [KEY.0].into(), ..AuditFindings::default() };
        assert_eq!(audit(ledger, moving, 1), (0, 0, 1));
        assert_eq!(audit(ledger, AuditFindings::default(), 1), (1, 0, 0));
        assert_eq!(ledger.report(1 + AUDIT_LIFETIME_MS).lost, None);
        assert_eq!(audit(&mut with_one_send(false), AuditFindings::default(), 1), (0, 0, 0));
        assert_eq!(
            audit(&mut with_one_send(true), AuditFindings::default(), RETENTION_MS),
            (0, 1, 0)
        );
    }

    #[test]
    fn the_count_is_unknown_while_a_message_stays_in_transit() {
        let mut ledger = with_one_send(true);
        let in_transit = [KEY.0].into();
        let moving =
            AuditFindings { audit_keys: vec![KEY], in_transit, ..AuditFindings::default() };
        ledger.audited(&moving, 0);
        ledger.audited(&moving, AUDIT_LIFETIME_MS);
        assert_eq!(ledger.report(AUDIT_LIFETIME_MS).lost, None);
    }

    #[test]
    fn a_stop_counts_as_checked_only_after_a_loss_could_have_shown() {
        let mut ledger = with_one_send(true);
        audit(&mut ledger, AuditFindings { found: [KEY].into(), ..AuditFindings::default() }, 1);
        ledger.node_stopped();
        audit(&mut ledger, AuditFindings::default(), 1);
        assert!(!ledger.report(1).is_checked_since_stop);
        ledger.audited(&AuditFindings::default(), 1);
        assert!(ledger.report(1).is_checked_since_stop);
    }

    #[test]
    fn a_repeat_is_a_duplicate_unless_the_deletion_failed() {
        let mut ledger = with_one_send(true);
        ledger.delivered(KEY, "first");
        ledger.delivered(KEY, "first");
        assert_eq!((ledger.report(0).delivered, ledger.duplicates), (1, 0));
        ledger.delivered(KEY, "copy");
        ledger.deleted(KEY);
        ledger.delivered(KEY, "first");
        assert_eq!((ledger.report(0).delivered, ledger.duplicates), (1, 2));
    }
}
