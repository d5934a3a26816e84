use std::path::Path;

use raft::env::encryption::MasterKeys;

use super::*;

const NODE: NodeId = NodeId(4);
const COPY: &str = "node.json.copy";

fn open(directory: &Path) -> NodeIdentity {
    NodeIdentity::open(&Env::real().unwrap(), directory, NODE).unwrap()
}

fn node(node_id: u64, incarnation: &str) -> BootstrapMember {
    BootstrapMember {
        node_id,
        incarnation: incarnation.to_owned(),
        peer_address: format!("node-{node_id}:4567"),
    }
}

#[test]
fn what_could_not_be_written_is_not_believed() {
    let directory = tempfile::tempdir().unwrap();
    let mut identity = open(directory.path());
    // A directory in the way of the new file.
    let blocking_path = directory.path().join("node.json.new");
    std::fs::create_dir(&blocking_path).unwrap();
    assert!(identity.promise(&node(2, "a")).is_err());
    assert!(identity.join_cluster("cluster", Vec::new()).is_err());
    assert_eq!(identity.cluster(), "");
    std::fs::remove_dir(&blocking_path).unwrap();
    assert!(identity.promise(&node(3, "b")).unwrap(), "nothing was promised to a");
}

#[test]
fn a_promise_is_exclusive_and_survives() {
    let directory = tempfile::tempdir().unwrap();
    let (a, smaller) = (node(6, "a"), node(2, "b"));
    assert!(open(directory.path()).promise(&a).unwrap());
    let mut identity = open(directory.path());
    assert!(identity.promise(&a).unwrap(), "a repetition is agreed to");
    assert!(!identity.promise(&smaller).unwrap());
    assert!(!identity.promise(&node(6, "a reborn")).unwrap());
    assert!(
        !identity.create_cluster("cluster", Vec::new()).unwrap(),
        "it promised to found nothing itself"
    );

    identity.release(&smaller).unwrap();
    assert_eq!(identity.promised_to(), Some(&a), "another's word releases nothing");
    identity.release(&a).unwrap();
    assert!(open(directory.path()).promise(&smaller).unwrap());
}

#[test]
fn a_founder_gives_way_to_a_smaller_number_until_it_has_founded() {
    let directory = tempfile::tempdir().unwrap();
    let mut identity = open(directory.path());
    let itself = node(NODE.0, identity.incarnation());
    assert!(identity.promise(&itself).unwrap());
    assert!(!identity.promise(&node(NODE.0 + 1, "larger")).unwrap());
    assert!(!identity.promise(&node(NODE.0, "same number")).unwrap());
    assert!(identity.promise(&node(NODE.0 - 1, "smaller")).unwrap());
    assert!(!identity.create_cluster("cluster", Vec::new()).unwrap(), "it gave way");
    assert!(!identity.promise(&itself).unwrap());

    let directory = tempfile::tempdir().unwrap();
    let mut identity = open(directory.path());
    let itself = node(NODE.0, identity.incarnation());
    assert!(identity.promise(&itself).unwrap());
    assert!(identity.create_cluster("cluster", vec![itself]).unwrap());
    assert!(!identity.promise(&node(NODE.0 - 1, "smaller")).unwrap());
    assert!(!identity.create_cluster("another", Vec::new()).unwrap());
    assert_eq!(open(directory.path()).cluster(), "cluster");
}

#[test]
fn a_log_is_taken_only_by_the_node_that_began_it() {
    let directory = tempfile::tempdir().unwrap();
    let log = directory.path().join("wal");
    open(directory.path()).claim_log(&log).unwrap();
    open(directory.path()).claim_log(&log).unwrap();

    let moved_path = directory.path().join("aside");
    std::fs::rename(&log, &moved_path).unwrap();
    let lost = open(directory.path()).claim_log(&log);
    assert!(matches!(lost, Err(IdentityError::LogLost(_))), "{lost:?}");
    std::fs::create_dir(&log).unwrap();
    let emptied = open(directory.path()).claim_log(&log);
    assert!(matches!(emptied, Err(IdentityError::LogLost(_))), "{emptied:?}");
    std::fs::remove_dir(&log).unwrap();
    std::fs::rename(&moved_path, &log).unwrap();
    open(directory.path()).claim_log(&log).unwrap();

    for name in [FILE, COPY] {
        std::fs::remove_file(directory.path().join(name)).unwrap();
    }
    let foreign = open(directory.path()).claim_log(&log);
    assert!(matches!(foreign, Err(IdentityError::LogOfAnother(_))), "{foreign:?}");
}

#[test]
fn any_damage_of_one_copy_is_repaired() {
    let directory = tempfile::tempdir().unwrap();
    let (env, log) = (Env::real().unwrap(), directory.path().join("wal"));
    let mut first = open(directory.path());
    first.claim_log(&log).unwrap();
    first.join_cluster("cluster", Vec::new()).unwrap();
    let start = || {
        let mut identity = NodeIdentity::open(&env, directory.path(), NODE).unwrap();
        identity.claim_log(&log).unwrap();
        assert_eq!(format!("{:?}", identity.contents), format!("{:?}", first.contents));
        identity
    };
    for name in [FILE, COPY, "wal/owner", "wal/owner.copy"] {
        let file = directory.path().join(name);
        let good = std::fs::read(&file).unwrap();
        for at in 0..good.len() {
            let mut flipped = good.clone();
            flipped[at] ^= 1;
            for bytes in [&flipped[..], &good[..at]] {
                std::fs::write(&file, bytes).unwrap();
                start();
            }
        }
        start().repair_copies(&log).unwrap();
        assert_eq!(std::fs::read(&file).unwrap(), good);
        std::fs::remove_file(&file).unwrap();
        start().repair_copies(&log).unwrap();
        assert_eq!(std::fs::read(&file).unwrap(), good);
    }
}

#[test]
fn two_damaged_copies_are_not_taken_for_a_new_directory() {
    let directory = tempfile::tempdir().unwrap();
    open(directory.path());
    std::fs::write(directory.path().join(FILE), "").unwrap();
    std::fs::remove_file(directory.path().join(COPY)).unwrap();
    let opened = NodeIdentity::open(&Env::real().unwrap(), directory.path(), NODE);
    assert!(matches!(opened, Err(IdentityError::Damaged(_))));
}

#[test]
fn a_newer_format_is_rejected_beside_an_outdated_copy() {
    let directory = tempfile::tempdir().unwrap();
    let mut identity = open(directory.path());
    let outdated = std::fs::read(directory.path().join(COPY)).unwrap();
    let newer = IdentityRecord { format: FORMAT + 1, ..identity.contents.clone() };
    identity.persist(newer).unwrap();
    std::fs::write(directory.path().join(COPY), outdated).unwrap();
    let opened = NodeIdentity::open(&Env::real().unwrap(), directory.path(), NODE);
    assert!(matches!(opened, Err(IdentityError::Format(..))));
}

#[test]
fn a_start_that_was_cut_short_is_repeated() {
    let directory = tempfile::tempdir().unwrap();
    let log = directory.path().join("wal");
    let file = directory.path().join(FILE);
    open(directory.path());
    let before = std::fs::read(&file).unwrap();
    open(directory.path()).claim_log(&log).unwrap();
    // As if the power had failed between the two files.
    std::fs::write(&file, before).unwrap();
    open(directory.path()).claim_log(&log).unwrap();
}

#[test]
fn a_number_from_the_cluster_stays_until_the_node_is_taken_out() {
    let directory = tempfile::tempdir().unwrap();
    let log = directory.path().join("wal");
    let mut identity = open(directory.path());
    let first = identity.incarnation().to_owned();
    identity.join_cluster_as(NodeId(9), "cluster").unwrap();
    identity.claim_log(&log).unwrap();
    let mut identity = open(directory.path());
    assert_eq!((identity.node(), identity.cluster()), (NodeId(9), "cluster"));
    let other = NodeIdentity::open(&Env::real().unwrap(), directory.path(), NodeId(9));
    assert!(matches!(other, Err(IdentityError::Another(..))), "it was started as node 4");

    identity.mark_removed().unwrap();
    assert!(log.exists(), "whoever still runs is not disturbed");
    let mut fresh = open(directory.path());
    assert!(!log.exists());
    assert_eq!((fresh.node(), fresh.cluster()), (NODE, ""));
    assert_ne!(fresh.incarnation(), first);
    fresh.claim_log(&log).unwrap();
}

#[test]
fn a_directory_of_a_higher_level_is_rejected_and_left_as_it_is() {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("node.json");
    let text = || std::fs::read_to_string(&file).unwrap();
    let mut identity = open(directory.path());
    assert_eq!(identity.level(), FeatureLevel::FIRST);
    identity.raise_level(FeatureLevel::NEXT).unwrap();
    identity.raise_level(FeatureLevel::FIRST).unwrap();
    let next = Env { level: FeatureLevel::NEXT, ..Env::real().unwrap() };
    assert_eq!(
        NodeIdentity::open(&next, directory.path(), NODE).unwrap().level(),
        FeatureLevel::NEXT
    );

    let written = text();
    let old = Env::real().unwrap();
    let rejected = NodeIdentity::open(&old, directory.path(), NODE).map(drop).unwrap_err();
    let expected = format!(
        "data directory {} has level 2, and this node knows levels up to 1",
        directory.path().display()
    );
    assert!(rejected.to_string().starts_with(&expected), "{rejected}");
    assert_eq!(text(), written);
}

fn open_encrypted(directory: &Path, keys: &[u8]) -> Result<NodeIdentity, IdentityError> {
    let mut env = Env::real().unwrap();
    let keys = MasterKeys::for_tests(keys, env.random.clone());
    NodeIdentity::encrypt_if_new(&env, directory, NODE, &keys)?;
    env.cipher = NodeIdentity::unlock(&env, directory, &keys)?;
    let mut identity = NodeIdentity::open(&env, directory, NODE)?;
    identity.rotate_master_key(&keys)?;
    Ok(identity)
}

#[test]
fn a_failed_rotation_is_an_error_and_keeps_the_old_key() {
    let directory = tempfile::tempdir().unwrap();
    let open = |keys: &[u8]| open_encrypted(directory.path(), keys);
    open(&[1]).unwrap();
    let blocking_path = directory.path().join("node.json.new");
    std::fs::create_dir(&blocking_path).unwrap();
    assert!(matches!(open(&[2, 1]), Err(IdentityError::Rotation(..))));
    open(&[1]).unwrap();
    std::fs::remove_dir(blocking_path).unwrap();
    open(&[2, 1]).unwrap();
    open(&[2]).unwrap();
    assert!(matches!(open(&[1]), Err(IdentityError::Key(..))));

    // The copy has the new wrapping, too.
    std::fs::remove_file(directory.path().join(FILE)).unwrap();
    open(&[2]).unwrap();
    assert!(matches!(open(&[1]), Err(IdentityError::Key(..))));
}

#[test]
fn a_removed_node_stays_encrypted() {
    let directory = tempfile::tempdir().unwrap();
    let mut before = open_encrypted(directory.path(), &[1]).unwrap();
    before.mark_removed().unwrap();
    let after = open_encrypted(directory.path(), &[1]).unwrap();
    assert_ne!(after.incarnation(), before.incarnation());
    assert_eq!(after.contents.data_key, before.contents.data_key);
}

#[test]
fn leftover_data_gets_no_new_data_key() {
    let directory = tempfile::tempdir().unwrap();
    std::fs::create_dir_all(directory.path().join("payloads/7")).unwrap();
    std::fs::write(directory.path().join("payloads/7/1"), "a payload").unwrap();
    let opened = open_encrypted(directory.path(), &[1]);
    assert!(matches!(opened, Err(IdentityError::DataWithoutIdentity(_))));
    assert!(!directory.path().join(FILE).exists());
}
