//! Measures the time and memory that the checkpoint store needs for a large state.
//!
//! A checkpoint consists of *rows*, which are keys and values, and is written in *deltas* of
//! changed rows. The phases append, overwrite, delete and load rows, as a long backlog would.
//!
//!     cargo bench -p raft --bench store_memory -- [rows] [bytes of a row] [KiB of a delta]
//!
//! Each phase prints its rows per second, and its final and peak resident memory. The rows share
//! one buffer for their values, so the input takes almost none of that memory.

use std::fs;
use std::time::Instant;

use bytes::Bytes;
use raft::env::Env;
use raft::machine::{Delta, RowValue, StateRow};
use raft::store::{CheckpointStore, FileStore, FileStoreOptions};
use raft::types::GroupId;

/// The product's allocator, because it decides when freed memory returns to the system.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const GROUP: GroupId = GroupId(1);
/// The key prefix of the table of messages.
const TABLE: u8 = 0x21;

fn main() {
    let mut arguments = std::env::args()
        .skip(1)
        .filter(|word| word != "--bench")
        .map(|text| text.parse().expect("a number"));
    let rows: u64 = arguments.next().unwrap_or(500_000);
    let row_bytes: u64 = arguments.next().unwrap_or(1024);
    let delta_rows = (arguments.next().unwrap_or(256 << 10) << 10) / row_bytes;

    let directory = tempfile::tempdir().expect("a directory");
    let bench = Bench {
        store: open(directory.path()),
        bodies: noise(row_bytes as usize + 65_536),
        row_bytes: row_bytes as usize,
        delta_rows,
    };
    println!("{rows} rows of {row_bytes} bytes, {delta_rows} in a delta");
    println!("phase          rows/s   RSS MiB  peak MiB");
    println!("{:14} {:>6} {}", "start", "", memory());
    let clear = Delta { clear: true, ..Delta::default() };
    bench.phase("clear", vec![clear]);
    bench.phase("append", bench.puts(0, rows, 1));
    bench.phase("overwrite", bench.puts(0, rows, 2));
    bench.phase("every third", bench.puts(0, rows, 3));
    bench.phase("delete half", bench.deletes(0, rows / 2));
    bench.phase("append again", bench.puts(rows, rows + rows / 2, 1));
    let mut whole = bench.puts(rows / 2, rows + rows / 2, 1);
    let mut all = Delta { clear: true, ..Delta::default() };
    all.puts.extend(whole.drain(..).flat_map(|delta| delta.puts));
    bench.phase("whole", vec![all]);
    bench.load();
    let started = Instant::now();
    bench.store.forget(GROUP).expect("a working disk");
    println!("{:14} {:>6.1} {}", "forget (s)", started.elapsed().as_secs_f64(), memory());
    println!("on disk: {} MiB", disk_bytes(directory.path()) >> 20);
}

fn open(directory: &std::path::Path) -> FileStore {
    let env = Env::real().expect("the system's randomness");
    let options = FileStoreOptions::default();
    FileStore::open(env.disk, env.random, directory, options).expect("a store")
}

struct Bench {
    store: FileStore,
    bodies: Bytes,
    row_bytes: usize,
    delta_rows: u64,
}

impl Bench {
    fn phase(&self, name: &str, deltas: Vec<Delta>) {
        let count: usize = deltas.iter().map(|delta| delta.puts.len() + delta.deletes.len()).sum();
        reset_peak();
        let started = Instant::now();
        for delta in deltas {
            self.store.write(GROUP, Bytes::from_static(b"header"), delta).expect("a working disk");
        }
        let speed = count as f64 / started.elapsed().as_secs_f64();
        println!("{name:14} {speed:>6.0} {}", memory());
    }

    fn load(&self) {
        reset_peak();
        let started = Instant::now();
        let checkpoint = self.store.load(GROUP).expect("a working disk").expect("a checkpoint");
        let count = checkpoint.rows.len();
        drop(checkpoint);
        let speed = count as f64 / started.elapsed().as_secs_f64();
        println!("{:14} {speed:>6.0} {}", "load", memory());
    }

    /// Builds deltas that write every `step`th row of a range.
    fn puts(&self, from: u64, to: u64, step: usize) -> Vec<Delta> {
        let numbers: Vec<u64> = (from..to).step_by(step).collect();
        let delta = |numbers: &[u64]| Delta {
            puts: numbers.iter().map(|&number| self.row(number, step)).collect(),
            ..Delta::default()
        };
        numbers.chunks(self.delta_rows as usize).map(delta).collect()
    }

    fn deletes(&self, from: u64, to: u64) -> Vec<Delta> {
        let numbers: Vec<u64> = (from..to).collect();
        let delta = |numbers: &[u64]| Delta {
            deletes: numbers.iter().map(|&number| key(number)).collect(),
            ..Delta::default()
        };
        numbers.chunks(self.delta_rows as usize).map(delta).collect()
    }

    /// Builds a row whose value varies with its number and the round.
    fn row(&self, number: u64, round: usize) -> StateRow {
        let at = (number as usize * 7 + round * 1_001) % 65_536;
        StateRow {
            key: key(number),
            value: RowValue::Encoded(self.bodies.slice(at..at + self.row_bytes)),
        }
    }
}

fn key(number: u64) -> Bytes {
    let mut key = vec![TABLE];
    key.extend(number.to_be_bytes());
    key.into()
}

/// Generates bytes that do not compress.
fn noise(bytes: usize) -> Bytes {
    let mut state = 0x9e37_79b9_7f4a_7c15_u64;
    let mut next = || {
        state ^= state << 13;
        state ^= state >> 7;
        state ^= state << 17;
        state as u8
    };
    (0..bytes).map(|_| next()).collect()
}

/// Formats the current and the peak resident memory, in MiB.
fn memory() -> String {
    let status = fs::read_to_string("/proc/self/status").expect("Linux");
    let mib = |name: &str| -> u64 {
        let line = status.lines().find(|line| line.starts_with(name)).expect("a line");
        let kib: u64 =
            line.split_whitespace().nth(1).and_then(|kib| kib.parse().ok()).expect("a number");
        kib / 1024
    };
    format!("{:>9} {:>9}", mib("VmRSS:"), mib("VmHWM:"))
}

/// Resets the kernel's record of the peak resident memory.
fn reset_peak() {
    fs::write("/proc/self/clear_refs", "5").expect("Linux");
}

fn disk_bytes(path: &std::path::Path) -> u64 {
    let entries = fs::read_dir(path).expect("a directory");
    entries
        .map(|entry| entry.expect("an entry"))
        .map(|entry| match entry.metadata() {
            Ok(data) if data.is_dir() => disk_bytes(&entry.path()),
            Ok(data) => data.len(),
            Err(_) => 0,
        })
        .sum()
}
