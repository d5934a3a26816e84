//! Tests of the time series machine: resolutions, limits, gauges and percentiles.
//!
//! The tests apply writes directly, without Raft, and check what queries return. After every write,
//! the helper saves the changed rows and reloads the machine from them. So each test also proves
//! that checkpoints lose nothing.

use super::*;
use crate::MachineKind;
use crate::command::CommandBatch;
use crate::command::series::{ListSeries, ReadSeries, SeriesPoint, TimeRange};
use crate::{FromFiles, Machine};

/// The start time of every test. It is a midnight, so all resolutions are aligned.
const START: u64 = 20_000 * DAY_S;

struct Partition {
    machine: Machine,
    saved: BTreeMap<Bytes, Bytes>,
    now_s: u64,
    limits: WriteSeries,
    invocation: Bytes,
}

impl Partition {
    fn new() -> Partition {
        Partition {
            machine: Machine::new(MachineKind::Series),
            saved: BTreeMap::new(),
            now_s: START,
            limits: WriteSeries {
                series_max: 1_000,
                bytes_max: u64::MAX,
                ..WriteSeries::default()
            },
            invocation: Bytes::new(),
        }
    }

    /// Applies a write, and then replaces the machine by one that is loaded from the saved deltas.
    fn write(&mut self, tick: Option<GaugeTick>, updates: Vec<SeriesUpdate>) -> SeriesReply {
        let op = Some(SeriesOp::Write(WriteSeries { tick, updates, ..self.limits.clone() }));
        let command = SeriesCommand { invocation: self.invocation.clone(), op };
        let commands = vec![command.encode_to_vec().into()];
        let batch =
            CommandBatch { now_ms: self.now_s * 1_000, commands, ..CommandBatch::default() };
        let reply = self.machine.apply(&batch).remove(0);
        let scanned = self.machine.next_rows(&mut self.machine.scan(), usize::MAX);
        assert!(scanned[1..].iter().all(|row| self.saved.contains_key(&row.key)));
        let mut deltas: Vec<_> =
            std::iter::from_fn(|| self.machine.take_partial_delta(2)).collect();
        deltas.push(self.machine.take_delta());
        for delta in deltas {
            assert!(delta.deletes.iter().all(|key| self.saved.remove(key).is_some()));
            self.saved.extend(delta.puts.into_iter().map(|row| (row.key, row.value.encode())));
        }
        let loaded = Machine::load(MachineKind::Series, self.saved.clone()).unwrap();
        assert!(loaded.rows().iter().map(|row| &row.key).eq(self.saved.keys()));
        assert_eq!(loaded.digest(), self.machine.digest());
        assert_eq!(loaded.stored_bytes(), self.machine.stored_bytes());
        self.machine = loaded;
        reply.into_message().unwrap()
    }

    fn add(&mut self, id: u64, value: f64) -> SeriesReply {
        self.write(None, vec![sample(id, self.now_s, value)])
    }

    /// Returns whether the tick was accepted.
    fn tick(&mut self, session: u64, after_s: u64, update: Option<SeriesUpdate>) -> bool {
        self.now_s = self.now_s.max(START + after_s);
        let tick = GaugeTick { session, is_first: update.is_some(), time_s: START + after_s };
        !self.write(Some(tick), update.into_iter().collect()).is_out_of_session
    }

    fn query(&self, op: SeriesOp) -> SeriesReply {
        let series = self.machine.as_series().unwrap();
        series.query(&op, Millis(self.now_s * 1_000)).unwrap().read().unwrap()
    }

    /// Returns series 1's sum for each period of the first day, by seconds since `START`.
    fn sums(&self, period_s: u64) -> Vec<(u64, f64)> {
        let (start_s, end_s) = (START, START + DAY_S);
        let ranges = vec![TimeRange { id: 1, start_s, end_s, period_s, wants_percentiles: true }];
        let points = self.query(SeriesOp::Read(ReadSeries { ranges })).ranges.remove(0).points;
        points.iter().map(|point| (point.time_s - START, point.summary.sum)).collect()
    }

    fn names(&self, is_recent: bool) -> Vec<String> {
        self.query(SeriesOp::List(ListSeries { is_recent, names_max: 9, ..ListSeries::default() }))
            .names
    }

    /// Adds enough samples, out of order, to seal blocks. Returns those of series 1.
    fn fill(&mut self) -> Vec<SeriesUpdate> {
        let samples = (0..4_000).map(|n| sample(n % 2, START + n * 61 % 7_200, n as f64 + 0.1));
        self.write(None, samples.clone().collect());
        assert!(self.machine.as_series().unwrap().history.sealed_end > 0);
        samples.filter(|sample| sample.id == 1).collect()
    }
}

fn sample(id: u64, time_s: u64, value: f64) -> SeriesUpdate {
    let point = SeriesPoint { time_s, unit: 0, summary: SampleSummary::of(value, 1.0) };
    SeriesUpdate { id, name: id.to_string().into(), point, is_rising: false }
}

fn gauge(value: f64) -> Option<SeriesUpdate> {
    Some(sample(1, 0, value))
}

#[test]
fn every_resolution_has_all_samples_until_it_expires() {
    let mut partition = Partition::new();
    let samples = partition.fill();
    for (period_s, kept_s) in
        [(5, 10_800), (120, 15 * DAY_S), (300, 63 * DAY_S), (3_600, 455 * DAY_S)]
    {
        let mut expected: BTreeMap<u64, f64> = BTreeMap::new();
        for SeriesUpdate { point, .. } in &samples {
            let after_s = (point.time_s - START) / period_s * period_s;
            *expected.entry(after_s).or_default() += point.summary.sum;
        }
        partition.now_s = START + kept_s;
        partition.write(None, Vec::new());
        let sums = partition.sums(period_s);
        assert_eq!(sums.len(), expected.len());
        assert!(sums.iter().all(|(at, sum)| (sum - expected[at]).abs() < 0.001));
        partition.now_s += 7_200;
        assert_eq!(partition.sums(period_s), []);
    }
    partition.write(None, Vec::new());
    assert_eq!((partition.machine.memory_bytes(), partition.saved.len()), (0, 1));
}

#[test]
fn a_retry_counts_once() {
    let mut partition = Partition::new();
    for call in [1, 2, 1] {
        partition.invocation = vec![call; 16].into();
        partition.add(1, 5.0);
    }
    assert_eq!(partition.sums(60), [(0, 10.0)]);
}

#[test]
fn a_stale_series_gives_up_its_name_and_stays_readable() {
    let mut partition = Partition::new();
    partition.limits.series_max = 2;
    assert_eq!([1, 2, 3, 2].map(|id| partition.add(id, 1.0).dropped), [0, 0, 1, 0]);
    partition.now_s += RECENT_S;
    assert_eq!([2, 3].map(|id| partition.add(id, 1.0).dropped), [0, 1]);
    partition.now_s += 1;
    assert_eq!(partition.names(true), ["2"]);
    assert_eq!(partition.names(false), ["1", "2"]);
    assert_eq!(partition.add(3, 1.0).dropped, 0);
    assert_eq!(partition.names(false), ["2", "3"]);
    assert_eq!(partition.sums(60), [(0, 1.0)]);
}

#[test]
fn a_full_partition_rejects_writes_or_drops_its_oldest_blocks() {
    let mut partition = Partition::new();
    partition.fill();
    let bytes = partition.machine.stored_bytes();
    partition.limits.bytes_max = bytes - 1;
    assert!(partition.add(1, 1.0).is_full);
    assert_eq!(partition.machine.stored_bytes(), bytes);
    partition.limits.drops_oldest = true;
    assert!(!partition.add(1, 1.0).is_full);
    assert!(partition.machine.stored_bytes() < bytes);
}

#[test]
fn a_gauge_has_one_sample_a_minute_and_heartbeats_store_nothing() {
    let mut partition = Partition::new();
    partition.tick(7, 0, gauge(3.0));
    partition.tick(7, 20, gauge(5.0));
    let bytes = partition.machine.stored_bytes();
    assert!((3..13).all(|tick| partition.tick(7, tick * 10, None)));
    assert_eq!(partition.machine.stored_bytes(), bytes);
    partition.tick(7, 130, Some(SeriesUpdate { is_rising: true, ..sample(1, 0, 100.0) }));
    assert!([160, 190].into_iter().all(|at| partition.tick(7, at, None)));
    // The second round reads the last value from the history.
    for _ in 0..2 {
        assert_eq!(partition.sums(10).len(), 20);
        assert_eq!(partition.sums(20)[..2], [(0, 3.0), (20, 5.0)]);
        assert_eq!(partition.sums(60), [(0, 5.0), (60, 5.0), (120, 140.0), (180, 160.0)]);
        assert_eq!([partition.sums(300), partition.sums(3_600)], [[(0, 310.0)]; 2]);
        assert!(!partition.tick(7, 1_000, None));
    }
    assert!(partition.machine.as_series().unwrap().sessions.is_empty());
}

#[test]
fn silence_gives_no_point_and_two_publishers_give_one() {
    let mut partition = Partition::new();
    partition.tick(7, 0, gauge(1.0));
    partition.tick(7, 10, Some(SeriesUpdate { id: 1, ..SeriesUpdate::default() }));
    partition.tick(7, 30, gauge(2.0));
    partition.tick(7, 40, None);
    assert!(partition.tick(8, 40, gauge(3.0)));
    assert!(!partition.tick(7, 50, gauge(9.0)), "it was displaced");
    assert!(!partition.tick(8, 30, gauge(9.0)), "it is out of order");
    assert!(!partition.tick(8, 80, None), "the gap is too long");
    assert!(partition.tick(9, 120, gauge(4.0)));
    assert_eq!(partition.sums(10), [(0, 1.0), (30, 2.0), (40, 3.0), (120, 4.0)]);
    assert_eq!(partition.sums(60), [(0, 3.0), (120, 4.0)]);
}

#[test]
fn percentiles_keep_their_error_bounds() {
    for (first, count, error) in [(-100, 200, 0.004), (1, 10_000, 0.032)] {
        let mut all = SampleSummary::default();
        for hundred in (first..first + count).step_by(100) {
            let mut part = SampleSummary::default();
            (hundred..hundred + 100)
                .for_each(|value| part.merge(&SampleSummary::of(value.into(), 2.0)));
            all.merge(&part);
        }
        assert!(all.is_valid());
        for percent in 1..=100 {
            let exact = f64::from(first + count * percent / 100 - 1);
            let found = all.percentile(percent.into()).unwrap();
            assert!((found - exact).abs() <= exact.abs() * error, "{found} for {exact}");
        }
        all.merge(&SampleSummary::of_statistics(2.0, 3.0, 1.0, 2.0));
        all.merge(&SampleSummary::of(1.0, 1.0));
        assert_eq!(all.percentile(50.0), None);
    }
}
