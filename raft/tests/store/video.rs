//! Tests the storage of a video stream's blocks in *runs*: chunks that grow with each checkpoint.
//!
//! A stream with checkpoints must equal a twin that keeps everything in memory, also after crashes.
//! Further tests cover a full disk, damage, the memory for a day of video, and snapshots that reuse
//! the receiver's payloads.

use prost::Message as _;
use raft::command::CommandBatch;
use raft::command::shard::ConfigureShard;
use raft::command::video::{
    CloseFragment, FragmentRow, ReadPart, VideoCommand, VideoOp, VideoReply,
};
use raft::env::Disk;
use raft::env::encryption::Cipher;
use raft::env::real::StdDisk;
use raft::machine::{FromFiles, SlicePosition};

use super::disk::{CrashDisk, CrashKind};
use super::*;

const GROUP: GroupId = GroupId(7);
const FRAGMENT_MS: u64 = 2_000;
const OPTIONS: BlobOptions =
    BlobOptions { bytes_min: 1 << 20, chunk_span: 8, file_bytes: 6_000, front: 0 };

struct Camera {
    machine: Machine,
    now_ms: u64,
    reserved: u64,
}

impl Camera {
    /// A stream that keeps this many fragments.
    fn keeping(fragments: u64) -> Camera {
        let mut camera = Camera {
            machine: Machine::new(MachineKind::Video),
            now_ms: 1_800_000_000_000,
            reserved: 0,
        };
        camera.apply(VideoOp::Configure(ConfigureShard {
            version: 1,
            retention_ms: fragments * FRAGMENT_MS,
            ..ConfigureShard::default()
        }));
        camera.apply(VideoOp::Begin(()));
        camera
    }

    fn apply(&mut self, op: VideoOp) -> VideoReply {
        let batch = CommandBatch {
            now_ms: self.now_ms,
            commands: vec![VideoCommand { op: Some(op) }.encode_to_vec().into()],
            ..CommandBatch::default()
        };
        let reply: VideoReply = self.machine.apply(&batch).remove(0).into_message().unwrap();
        self.reserved = reply.reserved;
        reply
    }

    fn record(&mut self, fragments: u64, bytes: usize) {
        for _ in 0..fragments {
            self.now_ms += FRAGMENT_MS;
            let close = CloseFragment {
                fragment: FragmentRow {
                    reserved: self.reserved,
                    server_ms: self.now_ms,
                    ..FragmentRow::default()
                },
                data: vec![self.reserved as u8; bytes].into(),
                digest: self.reserved.to_le_bytes().to_vec(),
                ..CloseFragment::default()
            };
            assert!(self.apply(VideoOp::Close(Box::new(close))).number.is_some());
        }
    }

    fn checkpoint(&mut self, store: &BlobStore, is_whole: bool) -> Result<(), CheckpointError> {
        let mut delta = self.machine.take_delta();
        if is_whole {
            delta = Delta::whole(self.machine.rows());
        }
        self.machine.evict_payloads(store.write(GROUP, Bytes::new(), delta)?, 0);
        Ok(())
    }
}

fn store_in(disk: Arc<dyn Disk>, path: &Path, cipher: Cipher, options: BlobOptions) -> BlobStore {
    let (random, rows) = (Env::real().unwrap().random, path.join("rows"));
    let rows = FileStore::open(disk.clone(), random, &rows, FileStoreOptions::default());
    let rows = Arc::new(rows.unwrap().with_cipher(cipher.clone()));
    let store = BlobStore::open(rows, disk, &path.join("blocks"), options);
    store.unwrap().with_cipher(cipher)
}

fn store_on(disk: &CrashDisk) -> BlobStore {
    store_in(Arc::new(disk.clone()), Path::new("/data"), disk.cipher(), OPTIONS)
}

fn load(store: &BlobStore) -> Machine {
    store.load_machine(GROUP, MachineKind::Video).unwrap().unwrap().1
}

fn slices(machine: &Machine) -> Vec<SlicePosition> {
    std::iter::successors(Some(SlicePosition::default()), |at| machine.slice(*at, 1_000).1)
        .collect()
}

#[test]
fn a_replica_with_runs_equals_one_that_has_all_in_memory() {
    let disk = CrashDisk::default();
    let store = store_on(&disk);
    let (mut camera, mut twin) = (Camera::keeping(40), Camera::keeping(40));
    for round in 0..120 {
        for camera in [&mut camera, &mut twin] {
            // In round 70, all fragments expire.
            camera.now_ms += u64::from(round == 70) * 100 * FRAGMENT_MS;
            camera.record(round * 7 % 11, round as usize * 37 % 500);
        }
        camera.checkpoint(&store, round % 25 == 0).unwrap();
        if round % 9 == 8 {
            camera.machine = load(&store);
        }
        assert_eq!(camera.machine.digest(), twin.machine.digest(), "round {round}");
        assert_eq!(slices(&camera.machine), slices(&twin.machine), "round {round}");
        assert!(disk.paths().len() < 12, "expired files stay: {:?}", disk.paths());
    }
}

#[test]
fn a_crash_while_a_run_grows_leaves_the_old_or_the_new_checkpoint() {
    for cipher in [Cipher::default(), cipher::new_cipher()] {
        for operation in 0..60 {
            let disk = CrashDisk::default().with_cipher(cipher.clone());
            let store = store_on(&disk);
            let (mut camera, mut twin) = (Camera::keeping(6), Camera::keeping(6));
            camera.checkpoint(&store, true).unwrap();
            disk.crash_at(operation);
            let allowed = loop {
                let old = twin.machine.digest();
                camera.record(2, 500);
                twin.record(2, 500);
                if camera.checkpoint(&store, false).is_err() {
                    break [old, twin.machine.digest()];
                }
            };
            for end in [CrashKind::Killed, CrashKind::PowerLoss, CrashKind::Torn(operation)] {
                let found = load(&store_on(&disk.after(end))).digest();
                assert!(allowed.contains(&found), "{end:?} in operation {operation}");
            }
        }
    }
}

#[test]
fn a_run_that_could_not_grow_on_a_full_disk_stays_readable() {
    for room in 0..3 {
        let disk = CrashDisk::default();
        let (store, mut camera) = (store_on(&disk), Camera::keeping(1_000));
        camera.record(2, 100);
        camera.checkpoint(&store, true).unwrap();
        camera.record(2, 100);
        let (digest, delta) = (camera.machine.digest(), camera.machine.take_delta());
        disk.set_room(Some(room));
        let failed = store.write(GROUP, Bytes::new(), delta.clone());
        assert!(matches!(failed, Err(CheckpointError::Full(_))));
        disk.set_room(None);
        camera.machine.evict_payloads(store.write(GROUP, Bytes::new(), delta).unwrap(), 0);
        assert_eq!([camera.machine.digest(), load(&store).digest()], [digest; 2]);
    }
}

#[test]
fn a_snapshot_arrives_as_runs_although_blocks_expire_meanwhile() {
    let [sender, receiver] = [(); 2].map(|()| store_on(&CrashDisk::default()));
    let stage = |mut part: Delta| {
        for row in &mut part.puts {
            row.value = RowValue::Encoded(row.value.try_encode().unwrap());
        }
        receiver.stage(GROUP, part).unwrap();
    };
    let mut camera = Camera::keeping(100);
    camera.record(100, 100);
    camera.checkpoint(&sender, true).unwrap();
    stage(Delta::whole(Vec::new()));
    let mut cursor = camera.machine.scan();
    for part in 0.. {
        stage(Delta { puts: camera.machine.next_rows(&mut cursor, 1), ..Delta::default() });
        camera.record(if part == 4 { 30 } else { 0 }, 100);
        if cursor.is_done() {
            break;
        }
    }
    stage(camera.machine.take_delta());
    let copy = receiver.commit(GROUP, Bytes::new(), MachineKind::Video).unwrap();
    assert_eq!(copy.digest(), camera.machine.digest());
}

#[test]
fn damage_to_a_block_or_its_list_is_an_error() {
    let disk = CrashDisk::default();
    let mut camera = Camera::keeping(1_000);
    let read = VideoOp::Read(ReadPart { reserved: camera.reserved, block: 0 });
    camera.record(1, 10);
    camera.checkpoint(&store_on(&disk), true).unwrap();
    let video = camera.machine.as_video().unwrap();
    let read = || video.query(&read, camera.machine.now()).unwrap().read();
    assert_eq!(read().unwrap().data.unwrap().len(), 10);
    let path = Path::new("/data/blocks/7/1");
    let intact = disk.read(path);
    // The file's head is checked when it is opened. A read needs neither the list's second copy nor
    // its frame.
    let list = intact.len() - 2 * 26;
    for at in (16..list - 16).chain(list..list + 26) {
        let mut bytes = intact.clone();
        bytes[at] ^= 1;
        disk.replace(path, bytes);
        assert_eq!(read().unwrap_err().kind(), std::io::ErrorKind::InvalidData);
    }
}

/// Runs in a process of its own. Set the variable, and select only this test, to measure more days.
#[test]
fn a_day_of_retention_takes_little_memory() {
    const DAYS: &str = "MILLRACE_TEST_VIDEO_DAYS";
    let Ok(days) = std::env::var(DAYS) else {
        let mut child = Command::new(std::env::current_exe().unwrap());
        child.arg("a_day_of_retention").env(DAYS, "1");
        // The allocator adds up to 600 KiB at random. Real growth fails every run.
        let runs = (0..4).map(|_| child.output().unwrap());
        let failed: Vec<_> = runs.take_while(|run| !run.status.success()).collect();
        return assert!(failed.len() < 4, "{failed:?}");
    };
    let (days, dir): (u64, _) = (days.parse().unwrap(), tempfile::tempdir().unwrap());
    // Fragments are tiny. These files hold as many as real ones do at 2 Mbit/s.
    let options = BlobOptions { file_bytes: 16 << 10, ..BlobOptions::default() };
    let store = store_in(Arc::new(StdDisk), dir.path(), Cipher::default(), options);
    let mut camera = Camera::keeping(1 << 27);
    camera.checkpoint(&store, true).unwrap();
    let mut resident_kib_after = |fragments: u64| -> u64 {
        for _ in 0..fragments / 540 {
            camera.record(540, 4);
            camera.checkpoint(&store, false).unwrap();
        }
        let status = std::fs::read_to_string("/proc/self/status").unwrap();
        let mut words = status.split_once("RssAnon:").unwrap().1.split_whitespace();
        words.next().unwrap().parse().unwrap()
    };
    let before = resident_kib_after(10_800);
    let kib = resident_kib_after(days * 43_200).saturating_sub(before) / days;
    let files = StdDisk.list(&dir.path().join("blocks/7")).unwrap().len();
    println!("{kib} KiB a day, with {files} files");
    // An entry for each block would take more than 2,000 KiB.
    assert!(kib < 700);
}

/// Stages the first `count` rows of `state` as a snapshot that omits the payloads already staged.
/// Returns how many it omitted.
fn send_lacking(
    store: &BlobStore,
    state: &Machine,
    count: usize,
) -> Result<usize, CheckpointError> {
    let held = store.staged_payloads(GROUP);
    store.restage(GROUP)?;
    let rows = state.rows().into_iter().take(count);
    let (kept, sent): (Vec<_>, Vec<_>) = rows.partition(|row| held.has(&row.key));
    store.stage_omitted(GROUP, kept.iter().map(|row| (row.key.clone(), Bytes::new())).collect())?;
    let puts = sent.into_iter().map(|row| (row.key, row.value.encode()).into());
    store.stage(GROUP, Delta { puts: puts.collect(), ..Delta::default() })?;
    Ok(kept.len())
}

#[test]
fn a_crash_in_a_snapshot_that_keeps_payloads_leaves_the_old_or_the_new_state() {
    for cipher in [Cipher::default(), cipher::new_cipher()] {
        for operation in 0.. {
            let disk = CrashDisk::default().with_cipher(cipher.clone());
            let (mut behind, mut leader) = (Camera::keeping(20), Camera::keeping(20));
            behind.record(20, 500);
            leader.record(29, 500);
            let (store, old) = (store_on(&disk), behind.machine.digest());
            behind.checkpoint(&store, true).unwrap();
            disk.crash_at(operation);
            let mut catch_up = || {
                store.borrow_payloads(GROUP)?;
                let first = send_lacking(&store, &leader.machine, 35)?;
                leader.record(2, 500);
                let second = send_lacking(&store, &leader.machine, usize::MAX)?;
                assert!(0 < first && first < second, "it kept {first}, then {second}");
                store.commit(GROUP, Bytes::new(), MachineKind::Video)
            };
            let is_done = catch_up().is_ok();
            for end in [CrashKind::Killed, CrashKind::PowerLoss, CrashKind::Torn(operation)] {
                let found = load(&store_on(&disk.after(end))).digest();
                let is_right = found == leader.machine.digest() || (!is_done && found == old);
                assert!(is_right, "{end:?} in operation {operation}");
            }
            if is_done {
                break;
            }
            assert!(operation < 200, "it never succeeds");
        }
    }
}

#[test]
fn a_snapshot_and_a_checkpoint_do_not_remove_each_other_s_files() {
    let disk = CrashDisk::default();
    let store = store_on(&disk);
    let (mut behind, mut leader) = (Camera::keeping(20), Camera::keeping(20));
    behind.record(20, 500);
    leader.record(29, 500);
    let old = behind.machine.digest();
    behind.checkpoint(&store, true).unwrap();
    store.borrow_payloads(GROUP).unwrap();
    send_lacking(&store, &leader.machine, usize::MAX).unwrap();
    let unknown = raft::machine::row::numbered_key(raft::machine::tables::MESSAGES, 999);
    let kept = store.stage_omitted(GROUP, vec![(unknown, Bytes::new())]);
    assert!(matches!(kept, Err(CheckpointError::Unreadable(_))));
    store.borrow_payloads(GROUP).unwrap();
    disk.set_room(Some(0));
    let sent = send_lacking(&store, &leader.machine, usize::MAX);
    assert!(matches!(sent, Err(CheckpointError::Full(_))));
    disk.set_room(None);
    assert_eq!(load(&store).digest(), old);

    store.borrow_payloads(GROUP).unwrap();
    // This moves all blocks to new files.
    behind.checkpoint(&store, true).unwrap();
    send_lacking(&store, &leader.machine, usize::MAX).unwrap();
    store.commit(GROUP, Bytes::new(), MachineKind::Video).unwrap();
    assert_eq!(load(&store).digest(), leader.machine.digest());
}
