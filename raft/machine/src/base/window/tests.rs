//! Tests that a window, the expiring map behind cached replies, behaves like a plain map.
//!
//! The main test compares two windows with a `BTreeMap` over 20,000 pseudo-random steps. One of
//! them is checkpointed and reloaded along the way. The other tests cover memory accounting, early
//! eviction, renewal and corrupt rows.

use std::collections::BTreeMap;

use super::*;
use crate::base::mix::mix;
use crate::tables;

/// A test value of any length.
#[derive(Clone, Debug, PartialEq)]
struct Answer(Vec<u8>);

impl WindowValue for Answer {
    fn write(&self, bytes: &mut Vec<u8>) {
        bytes.extend_from_slice(&self.0);
    }

    fn read(bytes: &[u8]) -> Result<Answer, LoadError> {
        Ok(Answer(bytes.to_vec()))
    }
}

const SPAN: Millis = Millis(1_000);
const LIMITS: WindowLimits = WindowLimits::of_time(SPAN, tables::INVOCATIONS);

type Stored = BTreeMap<Bytes, Bytes>;

fn key(number: u64) -> LookupKey {
    u128::from(number).to_be_bytes()
}

fn record(window: &mut ExpiringWindow<Answer>, number: u64, now: u64) {
    window.record(key(number), Millis(now), &Answer(vec![number as u8; 30]));
}

fn known(window: &ExpiringWindow<Answer>) -> Vec<u64> {
    (0..256).filter(|number| window.get(&key(*number)).is_some()).collect()
}

fn rows_of(window: &ExpiringWindow<Answer>) -> Stored {
    let mut rows = Vec::new();
    window.rows(&mut rows);
    rows.into_iter().map(|row| (row.key, row.value.encode())).collect()
}

/// Rebuilds a window from its rows, as a restart does.
fn reload(window: &ExpiringWindow<Answer>) -> ExpiringWindow<Answer> {
    let mut loader = WindowLoader::new(window.limits);
    for (key, value) in rows_of(window) {
        loader.add(&key, value).unwrap();
    }
    loader.finish(window.end(), window.now).unwrap()
}

fn store(stored: &mut Stored, window: &mut ExpiringWindow<Answer>, rows_max: usize) {
    let mut delta = Delta::default();
    window.take_some(rows_max, &mut delta);
    assert!(delta.puts.len() <= rows_max);
    delta.deletes.iter().for_each(|key| assert!(stored.remove(key).is_some()));
    stored.extend(delta.puts.into_iter().map(|row| (row.key, row.value.encode())));
}

#[test]
fn a_window_matches_a_model_across_deltas_and_restarts() {
    let (mut plain, mut restarted) =
        (ExpiringWindow::<Answer>::new(LIMITS), ExpiringWindow::new(LIMITS));
    let (mut model, mut stored) = (BTreeMap::<u64, (u64, Answer)>::new(), Stored::new());
    let mut now = 0_u64;
    for step in 0..20_000_u64 {
        let [pause, number, length, event] = [0, 1, 2, 3].map(|draw| mix(4 * step + draw));
        now += if pause.is_multiple_of(3_000) { 1_500 } else { pause % 4 };
        let number = number % 700;
        let answer = Answer(step.to_be_bytes().repeat(length as usize % 20));
        let expected = model.get(&number).filter(|(at, _)| at + SPAN.0 > now);
        for window in [&mut plain, &mut restarted] {
            window.expire(Millis(now));
            assert_eq!(window.get(&key(number)).as_ref(), expected.map(|(_, answer)| answer));
            window.record(key(number), Millis(now), &answer);
        }
        model.insert(number, (now, answer));
        match event % 200 {
            0..10 => store(&mut stored, &mut restarted, event as usize % 3),
            10..13 => {
                store(&mut stored, &mut restarted, usize::MAX);
                assert_eq!(stored, rows_of(&plain));
                if event % 200 == 10 {
                    restarted = reload(&restarted);
                }
            }
            _ => {}
        }
        assert_eq!(plain.stats(), restarted.stats());
    }
}

#[test]
fn a_large_window_counts_its_real_memory_and_gives_it_back() {
    const ENTRIES: u64 = 100_000;
    let real_bytes = |window: &ExpiringWindow<Answer>| {
        let blocks = window.blocks.numbers().filter_map(|number| window.blocks.get(number));
        let blocks: usize = blocks.map(|it| size_of::<WindowBlock>() + it.bytes.capacity()).sum();
        (blocks + window.index.slots * size_of::<u64>()) as u64
    };
    let mut window = ExpiringWindow::new(LIMITS);
    (0..ENTRIES).for_each(|number| record(&mut window, number, number / 1_000));
    assert!((0..ENTRIES).step_by(7).all(|number| window.get(&key(number)).is_some()));
    assert!(real_bytes(&window) <= window.stats().bytes);
    (0..16).for_each(|_| window.expire(Millis(1_089)));
    assert!(window.get(&key(89_999)).is_none() && window.get(&key(90_000)).is_some());
    assert!(real_bytes(&window) <= window.stats().bytes * 5 / 4);
    window.expire(Millis(1_099));
    assert_eq!((real_bytes(&window), window.stats()), (0, WindowStats::default()));
}

#[test]
fn a_repeated_key_has_one_slot() {
    let mut window = ExpiringWindow::new(LIMITS);
    (0..1_000).for_each(|_| record(&mut window, 1, 0));
    let blocks = window.index.blocks(window.index.hash(&key(1)), window.blocks.numbers());
    assert_eq!(Vec::from_iter(blocks), [window.end() - 1]);
}

#[test]
fn the_oldest_entries_are_evicted_beyond_the_byte_limit() {
    let mut window = ExpiringWindow::new(WindowLimits { bytes: 9_000, ..LIMITS });
    (0..256).for_each(|number| record(&mut window, number, 0));
    window.expire(Millis(0));
    assert_eq!((known(&window), window.stats().evicted_early), ((128..256).collect(), 128));
    // Entries that expire on time do not count as evicted early.
    window.expire(SPAN);
    assert_eq!((known(&window), window.stats().evicted_early), (Vec::new(), 128));
}

#[test]
fn a_renewed_entry_gets_a_full_lifetime() {
    let interval = Millis(100);
    let mut window = ExpiringWindow::new(LIMITS);
    record(&mut window, 1, 0);
    record(&mut window, 2, 0);
    // Neither call renews anything: key 1 is too young, and key 3 is unknown.
    window.renew(&key(1), Millis(99), interval);
    window.renew(&key(3), Millis(500), interval);
    assert_eq!(window.entries, 2);
    window.renew(&key(1), Millis(100), interval);
    window.expire(SPAN);
    let mut window = reload(&window);
    assert_eq!(known(&window), [1]);
    assert_eq!(window.get(&key(1)), Some(Answer(vec![1; 30])));
    window.expire(Millis(1_099));
    assert_eq!(known(&window), [1]);
    window.expire(Millis(1_100));
    assert!(known(&window).is_empty());
    assert_eq!(window.stats(), WindowStats::default());
}

#[test]
fn a_malformed_block_is_rejected() {
    let entry = |rest: &[u8]| [&key(1)[..], rest].concat();
    let load = |bytes: &[u8]| WindowBlock::load(bytes, |_| Ok(())).is_ok();
    assert!(load(&entry(&[0, 0, 1, 7]).repeat(ENTRIES_MAX)));
    assert!(!load(&entry(&[0, 0, 1, 7]).repeat(ENTRIES_MAX + 1)));
    assert!(!load(&[]) && !load(&entry(&[0, 0])));
    assert!(!load(&entry(&[0, 0, 2, 7])), "it ends within a value");
    assert!(!load(&entry(&[0, 1, 1, 7])), "it shares bytes with no value");
}
