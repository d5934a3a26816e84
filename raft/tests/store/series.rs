//! Tests the compaction of payload files that hold time series.
//!
//! Their blocks share files but expire at different times, so one long-lived block could keep a
//! file of dead ones. After 480 hours of samples, the files must be smaller than twice the live
//! data.

use std::sync::Arc;

use bytes::Bytes;
use prost::Message as _;
use raft::command::CommandBatch;
use raft::command::series::{
    ReadSeries, SampleSummary, SeriesCommand, SeriesOp, SeriesPoint, SeriesUpdate, TimeRange,
    WriteSeries,
};
use raft::env::real::StdDisk;
use raft::machine::{FromFiles, Machine, MachineKind};
use raft::store::{BlobOptions, BlobStore, MemoryStore};
use raft::types::GroupId;

const GROUP: GroupId = GroupId(7);
const HOURS: u64 = 480;

/// Writes one sample at the start of an hour.
fn batch(hour: u64) -> CommandBatch {
    let point = SeriesPoint { time_s: hour * 3_600, unit: 0, summary: SampleSummary::of(1.0, 1.0) };
    let write = WriteSeries {
        updates: vec![SeriesUpdate { point, ..SeriesUpdate::default() }],
        series_max: 1,
        bytes_max: u64::MAX,
        ..WriteSeries::default()
    };
    let command = SeriesCommand { invocation: Bytes::new(), op: Some(SeriesOp::Write(write)) };
    CommandBatch {
        now_ms: hour * 3_600_000,
        commands: vec![command.encode_to_vec().into()],
        ..CommandBatch::default()
    }
}

#[test]
fn a_lasting_block_does_not_keep_a_file_of_expired_ones() {
    let directory = tempfile::tempdir().unwrap();
    let options = BlobOptions { file_bytes: 4_000, ..BlobOptions::default() };
    let rows = Arc::new(MemoryStore::default());
    let store = BlobStore::open(rows, Arc::new(StdDisk), directory.path(), options).unwrap();
    let mut machine = Machine::new(MachineKind::Series);
    for hour in 1..=HOURS {
        machine.apply(&batch(hour));
        if hour % 4 == 0 {
            let mut delta = machine.take_delta();
            delta.clear = hour == 4;
            machine.evict_payloads(store.write(GROUP, Bytes::new(), delta).unwrap(), 0);
        }
        if hour % 100 == 0 {
            machine = store.load_machine(GROUP, MachineKind::Series).unwrap().unwrap().1;
        }
    }
    let files = std::fs::read_dir(directory.path().join("7")).unwrap();
    let bytes: u64 = files.map(|file| file.unwrap().metadata().unwrap().len()).sum();
    assert!((1..2 * machine.stored_bytes()).contains(&bytes), "{bytes} bytes in files");

    let ranges =
        vec![TimeRange { end_s: (HOURS + 1) * 3_600, period_s: 300, ..TimeRange::default() }];
    let found =
        machine.as_series().unwrap().query(&SeriesOp::Read(ReadSeries { ranges }), machine.now());
    assert_eq!(found.unwrap().read().unwrap().ranges[0].points.len() as u64, HOURS);
}
