use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::sync::{Mutex, RwLock};

use super::*;
use crate::store::{JournalError, JournalLimits, JournalStore, SET_ASIDE_MAX};
use crate::supervisor::ABANDONED_MAX;

/// Long enough for an overloaded machine.
const TIMEOUT: Duration = Duration::from_secs(120);

fn all() -> JournalFilter {
    JournalFilter {
        time_ms: 0..u64::MAX,
        kinds: Vec::new(),
        subject: String::new(),
        subjects: Vec::new(),
        limit: usize::MAX,
    }
}

fn event(kind: JournalKind, time_ms: u64) -> JournalEvent {
    let event = JournalEvent::now(kind).of("tested", format_args!("queue-{time_ms}"));
    JournalEvent { time_ms, ..event }
}

fn times(store: &JournalStore, filter: &JournalFilter) -> Vec<u64> {
    store.read(filter).unwrap().iter().map(|event| event.time_ms).collect()
}

fn actions(events: &[JournalEvent]) -> Vec<&str> {
    let mut actions: Vec<&str> = events.iter().map(|event| event.action.as_str()).collect();
    actions.sort_unstable();
    actions
}

fn databases(directory: &Path) -> usize {
    std::fs::read_dir(directory).unwrap().count()
}

/// A supervisor whose database holds one event, and which retries without a pause.
fn supervisor(directory: &Path) -> (JournalSupervisor, Arc<Counters>) {
    let counters = Arc::<Counters>::default();
    let mut supervisor =
        JournalSupervisor::new(directory.to_owned(), Cipher::default(), counters.clone());
    supervisor.retry_interval = Duration::ZERO;
    supervisor.execute(|store| store.append(&[event(JournalKind::Api, 1)])).unwrap();
    (supervisor, counters)
}

#[tokio::test]
async fn events_survive_a_restart_and_an_unused_journal_touches_nothing() {
    let parent = tempfile::tempdir().unwrap();
    let directory = parent.path().join("journal");
    Journal::start(directory.clone(), Cipher::default()).unwrap().close(TIMEOUT).await;
    assert!(!directory.exists());
    for action in ["first", "second"] {
        let journal = Journal::start(directory.clone(), Cipher::default()).unwrap();
        journal.record(JournalKind::Api, |event| event.of(action, "orders"));
        journal.close(TIMEOUT).await;
        assert_eq!(journal.stats().written, 1);
    }
    let events =
        Journal::start(directory, Cipher::default()).unwrap().read(all(), TIMEOUT).await.unwrap();
    assert_eq!(actions(&events), ["first", "second"]);
}

#[test]
fn filters_select_the_newest_matches_in_order_of_time() {
    let directory = tempfile::tempdir().unwrap();
    let mut store =
        JournalStore::open(directory.path(), JournalLimits::DEFAULT, Cipher::default()).unwrap();
    let events = [
        (JournalKind::Api, 30),
        (JournalKind::Leader, 20),
        (JournalKind::Api, 10),
        (JournalKind::Node, 41),
    ];
    store.append(&events.map(|(kind, time)| event(kind, time))).unwrap();
    let select = |change: fn(&mut JournalFilter)| {
        let mut filter = all();
        change(&mut filter);
        times(&store, &filter)
    };
    assert_eq!(select(|_| {}), [10, 20, 30, 41]);
    assert_eq!(select(|filter| filter.limit = 2), [30, 41]);
    assert_eq!(select(|filter| filter.time_ms = 20..41), [20, 30]);
    assert_eq!(select(|filter| filter.kinds = vec![JournalKind::Api]), [10, 30]);
    assert_eq!(select(|filter| filter.subject = "-4".into()), [41]);
}

#[test]
fn the_largest_event_is_small_and_printable() {
    let long = "\u{1b}é".repeat(100_000);
    let mut event = JournalEvent::now(JournalKind::Api).of(&long, &long);
    for name in ["a", "b", "c", "d", "e", "f", "g", "h"] {
        event = event.with(name, &long);
    }
    assert!(serde_json::to_vec(&event).unwrap().len() < 2048);
    assert!(event.subject.starts_with(" é é") && event.subject.ends_with("..."));
}

#[test]
fn a_kind_evicts_only_its_own_events_and_the_files_stay_bounded() {
    let directory = tempfile::tempdir().unwrap();
    let limits = JournalLimits { events_per_kind: 50, bytes_per_kind: 10_000, disk_bytes: 1 << 20 };
    let mut store = JournalStore::open(directory.path(), limits, Cipher::default()).unwrap();
    store.append(&[event(JournalKind::Quarantine, 0)]).unwrap();
    let large = |time| event(JournalKind::Api, time).of("tested", "x".repeat(1000));
    for start in (1..3000).step_by(100) {
        let both =
            (start..start + 100).flat_map(|time| [event(JournalKind::Leader, time), large(time)]);
        assert!(store.append(&both.collect::<Vec<_>>()).unwrap() <= limits.disk_bytes);
    }
    drop(store);
    let mut store = JournalStore::open(directory.path(), limits, Cipher::default()).unwrap();
    store.append(&[event(JournalKind::Leader, 3001)]).unwrap();
    let of = |kind| {
        let kinds = vec![kind];
        times(&store, &JournalFilter { kinds, ..all() })
    };
    assert_eq!(of(JournalKind::Quarantine), [0]);
    assert_eq!(of(JournalKind::Leader), Vec::from_iter(2952..=3001));
    let fitting = limits.bytes_per_kind / serde_json::to_vec(&large(3000)).unwrap().len();
    assert_eq!(of(JournalKind::Api), Vec::from_iter(3001 - fitting as u64..=3000));
}

/// A journal whose supervisor has not started, as if it were stuck.
fn stalled() -> (Journal, mpsc::Receiver<JournalRequest>, Arc<Counters>) {
    let ((queue, messages), counters) = (mpsc::channel(), Arc::<Counters>::default());
    let handle =
        Handle { queue, reads: Arc::new(Semaphore::new(READS_MAX)), counters: counters.clone() };
    (Journal(Some(Arc::new(handle))), messages, counters)
}

#[tokio::test]
async fn a_storm_is_cut_short_and_leaves_room_for_other_kinds() {
    let (directory, (journal, messages, counters)) = (tempfile::tempdir().unwrap(), stalled());
    for group in 0..10_000 {
        journal.record(JournalKind::Leader, |event| event.of("elected", group));
    }
    journal.record(JournalKind::Api, |event| event.of("CreateQueue", "orders"));
    assert_eq!(journal.stats().dropped, 10_000 - QUEUED_MAX);
    let supervisor =
        JournalSupervisor::new(directory.path().to_owned(), Cipher::default(), counters);
    std::thread::spawn(move || supervisor.run(&messages));
    let events = journal.read(all(), TIMEOUT).await.unwrap();
    let of = |kind| events.iter().filter(move |event| event.kind == kind);
    assert_eq!(
        (of(JournalKind::Leader).count() as u64, of(JournalKind::Api).count()),
        (QUEUED_MAX, 1)
    );
    let gap = of(JournalKind::Journal).next().unwrap();
    assert_eq!((&*gap.subject, &*gap.fields["count"]), ("leader", "9500"));
    journal.record(JournalKind::Leader, |event| event.of("elected", "later"));
    journal.close(TIMEOUT).await;
    assert_eq!(journal.stats().written, QUEUED_MAX + 2);
}

#[tokio::test]
async fn reads_of_a_stuck_journal_time_out_and_do_not_pile_up() {
    let (journal, messages, _) = stalled();
    for _ in 0..2 * READS_MAX {
        let read = journal.read(all(), Duration::from_millis(1)).await;
        assert!(matches!(read, Err(ReadError::Timeout)));
    }
    assert_eq!(messages.try_iter().count(), READS_MAX);
}

#[tokio::test]
async fn damaged_databases_are_set_aside_and_only_a_few_are_kept() {
    let directory = tempfile::tempdir().unwrap();
    for number in 1..=5 {
        let journal = Journal::start(directory.path().to_owned(), Cipher::default()).unwrap();
        journal.record(JournalKind::Node, |event| event.of("started", ""));
        let events = journal.read(all(), TIMEOUT).await.unwrap();
        journal.close(TIMEOUT).await;
        if number > 1 {
            assert_eq!(actions(&events), ["reset", "started"]);
            assert_eq!(journal.stats().resets, 1);
        }
        for file in ["conf", "db"] {
            let path = directory.path().join(format!("db-{number}/{file}"));
            std::fs::write(path, [0xa5; 4096]).unwrap();
        }
    }
    assert_eq!(databases(directory.path()), 1 + SET_ASIDE_MAX);
}

#[test]
fn a_panic_replaces_the_database_and_the_job_is_retried() {
    let directory = tempfile::tempdir().unwrap();
    let (mut supervisor, counters) = supervisor(directory.path());
    let is_first = AtomicBool::new(true);
    let events = supervisor.execute(move |store| {
        assert!(!is_first.swap(false, Relaxed), "on purpose");
        store.read(&all())
    });
    assert_eq!(actions(&events.unwrap()), ["reset"]);
    assert_eq!(counters.resets.load(Relaxed), 1);
}

#[test]
fn a_full_disk_keeps_the_history() {
    let directory = tempfile::tempdir().unwrap();
    let (mut supervisor, counters) = supervisor(directory.path());
    let full = || JournalError::from(sled::Error::Io(io::ErrorKind::StorageFull.into()));
    assert_eq!(supervisor.execute::<()>(move |_| Err(full())), None);
    let events = supervisor.execute(|store| store.read(&all()));
    assert_eq!(actions(&events.unwrap()), ["tested"]);
    assert_eq!(counters.resets.load(Relaxed), 0);
}

#[test]
fn stuck_threads_are_abandoned_up_to_a_bound() {
    let directory = tempfile::tempdir().unwrap();
    let (mut supervisor, _) = supervisor(directory.path());
    let (gate, stuck) = (Arc::new(RwLock::new(())), Arc::new(Mutex::new(0)));
    let closed = gate.write().unwrap();
    // Each round opens a database with a long timeout, then gets stuck with a short one.
    for _ in 0..100 {
        supervisor.job_timeout = TIMEOUT;
        if supervisor.execute(|store| store.read(&all())).is_none() {
            break;
        }
        supervisor.job_timeout = Duration::from_millis(20);
        let (gate, stuck) = (gate.clone(), stuck.clone());
        let result = supervisor.execute(move |_| {
            *stuck.lock().unwrap() += 1;
            drop(gate.read());
            Ok(())
        });
        assert_eq!(result, None);
    }
    assert!((1..=ABANDONED_MAX).contains(&*stuck.lock().unwrap()));
    drop(closed);
    supervisor.job_timeout = TIMEOUT;
    let recovered = (0..TIMEOUT.as_millis() / 10).find_map(|_| {
        std::thread::sleep(Duration::from_millis(10));
        supervisor.execute(|store| store.read(&all()))
    });
    assert_eq!(recovered.unwrap()[0].action, "reset");
}

#[test]
fn a_full_journal_needs_well_under_its_disk_bound() {
    let (directory, limits) = (tempfile::tempdir().unwrap(), JournalLimits::DEFAULT);
    let mut store = JournalStore::open(directory.path(), limits, Cipher::default()).unwrap();
    let large = event(JournalKind::Api, 1).of("tested", "x".repeat(1000));
    let count = limits.bytes_per_kind / serde_json::to_vec(&large).unwrap().len();
    let mut disk_bytes = 0;
    for kind in JournalKind::ALL {
        let event = JournalEvent { kind, ..large.clone() };
        disk_bytes = store.append(&vec![event; count]).unwrap();
    }
    println!("{disk_bytes} bytes on disk");
    // Otherwise one rewrite would soon follow another.
    assert!(disk_bytes < limits.disk_bytes * 3 / 4);
}

#[test]
fn damage_anywhere_in_the_file_leaves_a_working_journal() {
    for sixteenth in 0..16 {
        let directory = tempfile::tempdir().unwrap();
        let mut store =
            JournalStore::open(directory.path(), JournalLimits::DEFAULT, Cipher::default())
                .unwrap();
        store.append(&Vec::from_iter((0..100).map(|time| event(JournalKind::Api, time)))).unwrap();
        drop(store);
        let path = directory.path().join("db-1/db");
        let mut bytes = std::fs::read(&path).unwrap();
        let at = bytes.iter().rposition(|byte| *byte != 0).unwrap() * sixteenth / 16;
        bytes[at..at + 64].fill(0xff);
        std::fs::write(path, bytes).unwrap();
        let (mut supervisor, _) = supervisor(directory.path());
        assert!(supervisor.execute(|store| store.read(&all())).is_some());
    }
}
