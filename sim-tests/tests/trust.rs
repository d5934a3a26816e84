//! Trust in the checkers: each planted bug is found within a number of seeds that is stated here,
//! and the same seeds have nothing to say without it. `cargo run --release -p sim-tests --bin
//! trust` says which seed is the first for each; the bounds leave room, since every change of the
//! product changes what seeds do.

use std::num::NonZero;
use std::process::Command;
use std::sync::Mutex;
use std::thread;

use raft::planted::{BUGS, Bug};

/// Every bug is found by one of the first so many seeds; most by one of the first twenty.
const SEEDS: u64 = 200;
/// Not demanded of seeds. The first for MoveUnclosed was 47 one day and 188 on another; a story of
/// the catalog shows what it breaks. The first for AttemptOvertaken was 246: a reply has to come
/// too late while one partition of several is slow. For the two of the log, no seeds have been
/// played yet; the tests in `raft/tests/wal_crash` show at which call of the disk each breaks.
const RARE: &[Bug] = &[
    Bug::MoveUnclosed,
    Bug::AttemptOvertaken,
    Bug::HintAhead,
    Bug::CacheTrusted,
    Bug::EpochIgnored,
];

/// The rules that a run breaks, one a line. A process for each, so that no run depends on those
/// before it.
fn broken(bug: Bug, is_planted: bool, seed: u64) -> String {
    let mut run = Command::new(env!("CARGO_BIN_EXE_trust"));
    run.args(["--play", &seed.to_string(), "--bug", &format!("{bug:?}")]);
    if !is_planted {
        run.arg("--clean");
    }
    let output = run.output().expect("the binary was built with this test");
    assert!(output.status.success(), "seed {seed}, {bug:?}: {output:?}");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// Does the same with each of `all`, as many at a time as there are cores.
fn at_once<T: Copy + Send, R: Send>(
    all: impl Iterator<Item = T> + Send,
    work: impl Fn(T) -> R + Sync,
) -> Vec<R> {
    let (all, done) = (Mutex::new(all), Mutex::new(Vec::new()));
    let next = || all.lock().expect("no worker has panicked").next();
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, NonZero::get) {
            scope.spawn(|| {
                while let Some(one) = next() {
                    let result = work(one);
                    done.lock().expect("no worker has panicked").push(result);
                }
            });
        }
    });
    done.into_inner().expect("no worker has panicked")
}

#[test]
fn planted_bugs_are_found_and_nothing_else() {
    let first = |bug| (bug, (0..SEEDS).find(|seed| !broken(bug, true, *seed).is_empty()));
    let demanded = BUGS.iter().copied().filter(|bug| !RARE.contains(bug));
    let found = at_once(demanded, first);
    println!("first seed: {found:?}");
    let missed: Vec<Bug> =
        found.iter().filter(|(_, seed)| seed.is_none()).map(|(bug, _)| *bug).collect();
    assert!(missed.is_empty(), "not found by {SEEDS} seeds: {missed:?}");

    let played = found.into_iter().filter_map(|(bug, seed)| Some((bug, seed?)));
    let clean = at_once(played, |(bug, seed)| (bug, seed, broken(bug, false, seed)));
    let alarms: Vec<_> = clean.iter().filter(|(_, _, rules)| !rules.is_empty()).collect();
    assert!(alarms.is_empty(), "without a bug: {alarms:?}");
}
