//! The counts of each subscription on this node, for the admin calls.

use std::collections::BTreeMap;
use std::time::Duration;

use api_sns::subscription_arn::SubscriptionId;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

/// A subscription is forgotten once one to two times as many others were counted after it.
const GENERATION_MAX: usize = 25_000;
/// A rate covers one to two of these periods.
const PERIOD: Duration = Duration::from_secs(5);

/// What one node has done for a subscription.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct SubscriptionCounts {
    /// Messages that the endpoint accepted.
    pub delivered: u64,
    /// Messages that the filter policy rejected.
    pub filtered: u64,
    /// Messages that were given up.
    pub failed: u64,
    /// Recent deliveries per second.
    pub rate: f64,
    /// The reason of the last failed attempt.
    pub last_error: Option<String>,
    /// Whether no delivery succeeded after that.
    pub is_failing: bool,
    /// The time since the last attempt.
    pub idle: Option<Duration>,
}

#[derive(Default)]
struct Entry {
    counts: SubscriptionCounts,
    attempted: Option<Instant>,
    /// The starts of the previous and the current period, with the deliveries before them.
    periods: Option<[(Instant, u64); 2]>,
}

type Generation = BTreeMap<u128, Box<Entry>>;

/// The current and the previous generation of entries.
#[derive(Default)]
pub(crate) struct SubscriptionMetrics(Mutex<[Generation; 2]>);

impl SubscriptionMetrics {
    pub(crate) fn delivered(&self, id: &[u8], count: u64) {
        let now = Instant::now();
        self.update(id, |entry| {
            let new = (now, entry.counts.delivered);
            entry.periods = Some(match entry.periods {
                Some(periods) if now - periods[1].0 < PERIOD => periods,
                Some([_, current]) if now - current.0 < 2 * PERIOD => [current, new],
                _ => [new, new],
            });
            entry.counts.delivered += count;
            (entry.counts.is_failing, entry.attempted) = (false, Some(now));
        });
    }

    pub(crate) fn filtered(&self, id: &[u8], count: u64) {
        self.update(id, |entry| entry.counts.filtered += count);
    }

    /// Records a failed attempt, after which `given_up` messages are not retried.
    pub(crate) fn failed(&self, id: &[u8], given_up: u64, reason: &str) {
        self.update(id, |entry| {
            entry.counts.failed += given_up;
            reason.clone_into(entry.counts.last_error.get_or_insert_default());
            (entry.counts.is_failing, entry.attempted) = (true, Some(Instant::now()));
        });
    }

    pub(crate) fn get(&self, id: SubscriptionId) -> Option<SubscriptionCounts> {
        let generations = self.0.lock();
        let entry = generations.iter().find_map(|all| all.get(&u128::from_be_bytes(id.0)))?;
        let recent = entry.periods.filter(|[_, current]| current.0.elapsed() < 2 * PERIOD);
        Some(SubscriptionCounts {
            rate: recent.map_or(0.0, |[(start, before), _]| {
                (entry.counts.delivered - before) as f64 / start.elapsed().max(PERIOD).as_secs_f64()
            }),
            idle: entry.attempted.map(|time| time.elapsed()),
            ..entry.counts.clone()
        })
    }

    /// A message that was sent directly to an endpoint has an empty `id`.
    fn update(&self, id: &[u8], change: impl FnOnce(&mut Entry)) {
        let Ok(id) = id.try_into().map(u128::from_be_bytes) else {
            return;
        };
        let [current, previous] = &mut *self.0.lock();
        change(current.entry(id).or_insert_with(|| previous.remove(&id).unwrap_or_default()));
        if current.len() >= GENERATION_MAX {
            *previous = std::mem::take(current);
        }
    }
}
