//! Tests the guarantees of encryption at rest.
//!
//! A record decrypts only with its own key and context, and no nonce repeats after a restart. Key
//! files are parsed strictly, and a bad block of a payload file affects only the reads that touch
//! it.

use std::collections::BTreeSet;

use super::*;
use crate::Disk;
use crate::real::{OsRandom, StdDisk};

const HERE: CipherContext = CipherContext(CipherPurpose::Log, [1, 2, 3, 4]);
const ZEROS: &str = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=";
const ONES: &str = "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE=";

fn cipher(key: u8) -> Cipher {
    Cipher::new(&[key; KEY_BYTES], Arc::new(OsRandom::new().unwrap()))
}

fn encrypted(cipher: &Cipher, plaintext: &[u8]) -> Vec<u8> {
    let mut record = plaintext.to_vec();
    cipher.encrypt(HERE, &mut record, 0);
    record
}

fn key_file(text: &str) -> Result<MasterKeys, KeyError> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    MasterKeys::read(file.path())
}

/// OpenSSL encrypted this record, so the test also pins the format.
#[test]
fn a_record_needs_its_key_its_context_and_every_byte() {
    let record = "768cf78794eba24478f3d896e01e26eebfaeef13cc02020202020202020202020205000000";
    let record = hex::decode(record).unwrap();
    assert_eq!(cipher(1).decrypt(HERE, &mut record.clone()).unwrap(), b"hello");
    assert!(cipher(2).decrypt(HERE, &mut record.clone()).is_err());
    for other in
        [CipherContext(CipherPurpose::Journal, HERE.1), CipherContext(HERE.0, [1, 2, 3, 5])]
    {
        assert!(cipher(1).decrypt(other, &mut record.clone()).is_err());
    }
    for at in 0..record.len() {
        let mut changed = record.clone();
        changed[at] ^= 1;
        assert!(cipher(1).decrypt(HERE, &mut changed).is_err(), "{at}");
        assert!(cipher(1).decrypt(HERE, &mut record.clone()[..at]).is_err(), "{at}");
    }
}

#[test]
fn nonces_repeat_neither_after_a_restart_nor_at_the_end_of_a_subkey() {
    let keys = key_file(ZEROS).unwrap();
    let wrapped = keys.generate();
    let mut records = Vec::new();
    for _restart in 0..3 {
        let cipher = keys.unlock(&wrapped).unwrap();
        records.extend((0..10).map(|_| encrypted(&cipher, b"")));
        cipher.0.as_ref().unwrap().writing.lock().1 = SUBKEY_BLOCKS_MAX - 5;
        records.extend((0..10).map(|_| encrypted(&cipher, b"")));
    }
    let distinct = |bytes: usize| {
        let parts = records.iter().map(|record| &record[TAG_BYTES..][..bytes]);
        parts.collect::<BTreeSet<_>>().len()
    };
    assert_eq!((distinct(SALT_BYTES), distinct(SALT_BYTES + COUNTER_BYTES)), (6, 60));
    let reader = keys.unlock(&wrapped).unwrap();
    assert!(records.iter_mut().all(|record| reader.decrypt(HERE, record).is_ok()));
}

#[test]
fn a_key_file_is_strict_and_shows_only_ids() {
    let keys = key_file(&format!("# new\r\n {ZEROS}\r\n\n{ONES}")).unwrap();
    assert_eq!(format!("{keys:?}"), "MasterKeys(66687aadf862bd77, 72cd6e8422c407fb)");
    assert!(matches!(key_file("# nothing\n"), Err(KeyError::Empty)));
    assert!(matches!(key_file(&"#".repeat(70_000)), Err(KeyError::Io(_))));
    for line in ["AQEB", "a password", &"ab".repeat(32)] {
        assert!(matches!(key_file(&format!("{ZEROS}\n{line}")), Err(KeyError::Malformed(2))));
    }
}

#[test]
fn a_ranged_read_needs_only_its_own_blocks() {
    let (directory, cipher) = (tempfile::tempdir().unwrap(), cipher(1));
    let raw = StdDisk.open(&directory.path().join("1"), true).unwrap();
    let file = cipher.payload_file(raw.clone(), [7, 1]);
    let data: Vec<u8> = (0..600_000_u32).map(|n| (n % 251) as u8).collect();
    file.write_all_at(&data, 0).unwrap();
    assert!(file.write_all_at(b"unaligned", 600_000).is_err());
    let read = |start: usize, end: usize| {
        let mut bytes = vec![0; end - start];
        let read = file.read_exact_at(&mut bytes, start as u64);
        read.map(|()| assert!(bytes == data[start..end])).map_err(|error| error.kind())
    };
    for (start, end) in [(0, 600_000), (5, 5), (991, 993), (992, 1_984), (1_000, 599_999)] {
        read(start, end).unwrap();
    }
    // Copy a valid block to another offset, where it must not decrypt.
    let mut first = [0; 1024];
    raw.read_exact_at(&mut first, 0).unwrap();
    raw.write_all_at(&first, 1024).unwrap();
    assert_eq!(read(991, 993), Err(io::ErrorKind::InvalidData));
    assert_eq!((read(0, 992), read(1_984, 600_000)), (Ok(()), Ok(())));
    assert!(cipher.payload_file(raw, [7, 2]).read_exact_at(&mut [0], 0).is_err());
}
