//! The state machine of one partition of CloudWatch metrics, each of which is a time series.
//!
//! The partition stores the names of active series, the current values of gauges, and the history
//! of all points (`history.rs`). The history is keyed by id alone. So a stale series can give up
//! its name and stay readable.
//!
//! A *gauge*, such as a queue's length, has a value every ten seconds but is stored only when it
//! changes. Its publisher has a *session*, and one heartbeat (a *tick*) extends all gauges of that
//! session. When the ticks stop, so do the points.

use std::collections::BTreeMap;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use crate::MachineReply;
use crate::base::clock::MachineClock;
use crate::base::idempotency;
use crate::base::window::ExpiringWindow;
use crate::command::series::{
    GaugeTick, SeriesCommand, SeriesOp, SeriesReply, SeriesUpdate, WriteSeries,
};
use crate::feature_level::FeatureLevel;

mod history;
mod machine;
mod read;
mod run;
mod summary;
mod table;

pub use crate::command::series::SampleSummary;
use history::{DAY_S, SeriesCommandGenerator};
pub use read::{PendingSeriesReply, is_query};
use run::{GaugeSpan, TICK_S};
use table::TrackedMap;

/// A name is listed for this long after its last write, as in AWS's `ListMetrics`.
const LISTED_S: u64 = 14 * DAY_S;
/// A series is recently active for this long. A nearly full partition keeps only such names.
const RECENT_S: u64 = 3 * 3_600;
/// A long name counts against the series limit once for each of this many bytes.
const NAME_BYTES: usize = 256;
/// The number of names that one sweep examines.
const SWEPT_MAX: usize = 2_048;
/// A longer gap between two ticks ends a session.
const GAP_S_MAX: u64 = 30;
/// How far a tick's time may differ from the machine's time.
const TICK_SKEW_S_MAX: u64 = 120;
/// After this long without a tick, no tick can continue a gauge or fall into its last minute.
const SETTLED_S: u64 = TICK_SKEW_S_MAX + 60;

/// The replicated state of one partition of time series.
pub struct SeriesMachine {
    clock: MachineClock,
    level: FeatureLevel,
    invocations: ExpiringWindow<SeriesReply>,
    /// The active series, by id.
    entries: TrackedMap<SeriesEntry>,
    /// The number of entries, weighted by the length of their names.
    count: u64,
    sessions: BTreeMap<u64, GaugeSession>,
    history: SeriesCommandGenerator,
    /// The time of the last sweep.
    swept_s: u64,
    /// The id at which the next sweep starts.
    sweep_from: u64,
    /// The number of portions taken for the current delta. It is local to the replica.
    portions: usize,
}

/// The name and gauge value of a series that was written recently.
#[derive(Clone, PartialEq, prost::Message)]
struct SeriesEntry {
    #[prost(string, tag = "1")]
    name: String,
    #[prost(uint64, tag = "2")]
    written_s: u64,
    /// A gauge's latest value, which is not in the history yet.
    #[prost(message, optional, tag = "3")]
    gauge: Option<GaugeSpan>,
    /// The session that extends the gauge, or 0 for none.
    #[prost(fixed64, tag = "4")]
    session: u64,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
struct GaugeSession {
    #[prost(uint64, tag = "1")]
    tick_s: u64,
    /// The number of entries that refer to this session.
    #[prost(uint64, tag = "2")]
    gauges: u64,
    /// Whether another session took one of its gauges. The publisher must learn that, because it
    /// does not repeat unchanged values.
    #[prost(bool, tag = "3")]
    is_displaced: bool,
}

impl SeriesMachine {
    pub(crate) fn new() -> SeriesMachine {
        SeriesMachine {
            clock: MachineClock::default(),
            level: FeatureLevel::FIRST,
            invocations: ExpiringWindow::new(idempotency::LIMITS),
            entries: TrackedMap::default(),
            count: 0,
            sessions: BTreeMap::new(),
            history: SeriesCommandGenerator::default(),
            swept_s: 0,
            sweep_from: 0,
            portions: 0,
        }
    }

    /// Returns the number of series, as [`WriteSeries::series_max`] counts them.
    pub fn count(&self) -> u64 {
        self.count
    }

    fn reply(&mut self, now: Millis, command: &Bytes) -> Option<MachineReply> {
        let command = SeriesCommand::decode(command.clone()).ok()?;
        let key = idempotency::key(&command.invocation);
        if let Some(key) = key
            && let Some(reply) = self.invocations.get(&key)
        {
            self.invocations.renew(&key, now, idempotency::RENEWED_AFTER);
            return Some(MachineReply::of(reply));
        }
        let mut reply = SeriesReply::default();
        match command.op? {
            SeriesOp::Write(write) => reply = self.write(now.0 / 1_000, &write),
            SeriesOp::SetLevel(set) => self.level = self.level.max(FeatureLevel(set.to)),
            SeriesOp::Read(_) | SeriesOp::List(_) => return None,
        }
        if let Some(key) = key {
            self.invocations.record(key, now, &reply);
        }
        Some(MachineReply::of(reply))
    }

    fn write(&mut self, now_s: u64, write: &WriteSeries) -> SeriesReply {
        if self.swept_s < now_s {
            self.swept_s = now_s;
            self.sweep(now_s, write.series_max);
            self.history.expire(now_s);
        }
        if write.drops_oldest {
            self.history.shrink_to(write.bytes_max);
        }
        let is_full = !write.drops_oldest && self.history.bytes >= write.bytes_max;
        let is_out_of_session = !is_full && write.tick.is_some_and(|tick| !self.tick(now_s, tick));
        let mut reply = SeriesReply { is_full, is_out_of_session, ..SeriesReply::default() };
        if is_full || is_out_of_session {
            return reply;
        }
        for update in write.updates.iter().filter(|update| update.id < u64::MAX) {
            match (update.point.summary.is_valid(), write.tick) {
                (false, None) => {}
                (false, Some(tick)) => self.end_gauge(update.id, tick),
                (true, _) if !self.admit(now_s, update, write.series_max) => reply.dropped += 1,
                (true, None) => self.history.add(now_s, update.id, &update.point),
                (true, Some(tick)) => self.set_gauge(now_s, update, tick),
            }
        }
        reply
    }

    /// Records a write to a series. Returns false if the series is new and exceeds the limit.
    fn admit(&mut self, now_s: u64, update: &SeriesUpdate, series_max: u64) -> bool {
        let mut new = SeriesEntry::default();
        if !self.entries.values.contains_key(&update.id) {
            new.name = String::from_utf8_lossy(&update.name).into_owned();
            if self.count + new.weight() > series_max {
                return false;
            }
            self.count += new.weight();
        }
        self.entries.edit(update.id, || new).written_s = now_s;
        true
    }

    /// Opens or extends a session. Returns false if the tick can do neither.
    fn tick(&mut self, now_s: u64, tick: GaugeTick) -> bool {
        if tick.session == 0 || tick.time_s.abs_diff(now_s) > TICK_SKEW_S_MAX {
            return false;
        }
        let is_valid = self.sessions.get(&tick.session).map_or(tick.is_first, |session| {
            let gap_s = tick.time_s.checked_sub(session.tick_s);
            !session.is_displaced && gap_s.is_some_and(|gap_s| gap_s <= GAP_S_MAX)
        });
        if is_valid {
            self.sessions.entry(tick.session).or_default().tick_s = tick.time_s;
        }
        is_valid
    }

    fn set_gauge(&mut self, now_s: u64, update: &SeriesUpdate, tick: GaugeTick) {
        let mut first_s = tick.time_s;
        if let Some(old) = self.take_gauge(update.id, tick) {
            // Earlier ticks are in the history already.
            first_s = first_s.max(old.first_s);
            self.history.add_span(now_s, update.id, old, first_s);
        }
        self.sessions.entry(tick.session).or_default().gauges += 1;
        let entry = self.entries.edit(update.id, SeriesEntry::default);
        entry.session = tick.session;
        entry.gauge = Some(GaugeSpan {
            first_s,
            last_s: first_s,
            unit: update.point.unit,
            value: update.point.summary.sum,
            is_rising: update.is_rising,
        });
    }

    /// Stops extending a gauge. The value stays in its entry, because the gauge may return within
    /// the same minute.
    fn end_gauge(&mut self, id: u64, tick: GaugeTick) {
        if self.entries.values.get(&id).is_some_and(|entry| entry.session == tick.session) {
            let ended = self.take_gauge(id, tick);
            self.entries.edit(id, SeriesEntry::default).gauge = ended;
        }
    }

    /// Detaches a gauge from its session, and returns its values before `tick`.
    fn take_gauge(&mut self, id: u64, tick: GaugeTick) -> Option<GaugeSpan> {
        let span = self.gauge_of(self.entries.values.get(&id)?)?;
        let entry = self.entries.edit(id, SeriesEntry::default);
        if let Some(session) = self.sessions.get_mut(&entry.session) {
            session.gauges = session.gauges.saturating_sub(1);
            session.is_displaced |= entry.session != tick.session;
        }
        (entry.gauge, entry.session, entry.written_s) = (None, 0, span.last_s);
        let last_s = span.last_s.min(tick.time_s.saturating_sub(TICK_S));
        Some(GaugeSpan { last_s, ..span })
    }

    /// Returns a gauge's latest value, extended to its session's last tick.
    fn gauge_of(&self, entry: &SeriesEntry) -> Option<GaugeSpan> {
        let span = entry.gauge?;
        let tick_s = self.sessions.get(&entry.session).map_or(0, |session| session.tick_s);
        Some(GaugeSpan { last_s: span.last_s.max(tick_s), ..span })
    }

    /// Returns the seconds since a series was last written or extended.
    fn idle_s(&self, now_s: u64, entry: &SeriesEntry) -> u64 {
        now_s.saturating_sub(self.gauge_of(entry).map_or(entry.written_s, |span| span.last_s))
    }

    /// Examines the next portion of entries. It moves ended gauges to the history, and forgets
    /// stale names.
    fn sweep(&mut self, now_s: u64, series_max: u64) {
        let kept_s = if self.count >= series_max - series_max / 10 { RECENT_S } else { LISTED_S };
        let mut entries = self.entries.values.range(self.sweep_from..);
        let due = entries.by_ref().take(SWEPT_MAX).filter(|(_, entry)| {
            self.idle_s(now_s, entry) > entry.gauge.map_or(kept_s, |_| SETTLED_S)
        });
        let due: Vec<u64> = due.map(|(id, _)| *id).collect();
        self.sweep_from = entries.next().map_or(0, |(id, _)| *id);
        for id in due {
            match self.take_gauge(id, GaugeTick { time_s: now_s, ..GaugeTick::default() }) {
                Some(span) => self.history.add_span(now_s, id, span, now_s),
                None => self.count -= self.entries.remove(id).map_or(0, |entry| entry.weight()),
            }
        }
        self.sessions.retain(|_, session| {
            session.gauges > 0 || now_s.saturating_sub(session.tick_s) <= SETTLED_S
        });
    }
}

impl SeriesEntry {
    fn weight(&self) -> u64 {
        self.name.len().div_ceil(NAME_BYTES).max(1) as u64
    }
}

#[cfg(test)]
mod tests;
