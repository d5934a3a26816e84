//! Tests that the file store streams a large delta to disk, instead of buffering it.
//!
//! A child process writes 200 MiB of rows three times, and reports its peak resident memory.

use super::*;

const CHILD_DIRECTORY: &str = "MILLRACE_TEST_STORE_MEMORY";
const ROWS: u64 = 200 * 1024;
const ROW_BYTES: usize = 1024;
/// The limit is twice the rows' size. The real peak is far lower, because all rows share one body.
const PEAK_KIB_MAX: u64 = ROWS * ROW_BYTES as u64 / 1024 * 2;

/// The test binary starts itself, so that other tests do not add to the peak.
#[test]
fn a_large_delta_takes_little_memory() {
    if let Ok(directory) = std::env::var(CHILD_DIRECTORY) {
        return write(Path::new(&directory));
    }
    let dir = tempfile::tempdir().unwrap();
    let child = Command::new(std::env::current_exe().unwrap())
        .args(["--exact", "store::memory::a_large_delta_takes_little_memory", "--nocapture"])
        .env(CHILD_DIRECTORY, dir.path())
        .output()
        .unwrap();
    assert!(child.status.success());
    let output = String::from_utf8(child.stdout).unwrap();
    let peak: Vec<u64> = output
        .lines()
        .filter_map(|line| line.split_once("VmHWM:"))
        .map(|(_, kib)| kib.trim().trim_end_matches(" kB").parse().unwrap())
        .collect();
    assert!(peak[0] < PEAK_KIB_MAX, "{peak:?} KiB");
}

fn write(directory: &Path) {
    let store = open(directory);
    for round in 0..3u64 {
        let body = Bytes::from(vec![round as u8; ROW_BYTES]);
        let puts = (0..ROWS).map(|number| StateRow {
            key: [&[0x21][..], &number.to_be_bytes()].concat().into(),
            value: RowValue::Encoded(body.clone()),
        });
        let delta = Delta {
            // Write a whole state, then overwrite it with a delta, then write a whole state again.
            clear: round != 1,
            puts: puts.collect(),
            deletes: Vec::new(),
        };
        store.write(GroupId(1), Bytes::from("header"), delta).unwrap();
    }
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    println!("{}", status.lines().find(|line| line.starts_with("VmHWM:")).unwrap());
}
