//! Checks the guarantees of fair queues, from the queue machine's commands and replies alone.
//!
//! A *tenant* is a message group of a standard queue. The tests simulate a pool of consumers, and
//! record which tenant each delivery serves. A noisy tenant may delay a quiet one by only a few
//! deliveries, however much it sends. Equal tenants get equal shares, and no tenant starves.

use std::collections::{BTreeMap, VecDeque};

use raft::command::queue::{
    DeliveryReceipt, QueueAnswer, QueueOp, ReceiveMessages, SendEntry, SendMessages,
};
use raft::machine::Machine;

use crate::common::random::SplitMix64;
use crate::machine_random::SEEDS;
use crate::machine_random::rules::{apply, delete, new_queue};

struct ConsumerPool {
    machine: Machine,
    now: u64,
    /// The messages that consumers hold, each with the time at which its work ends.
    work: VecDeque<(u64, DeliveryReceipt)>,
    /// The tenant of each delivery so far.
    served: Vec<String>,
}

impl ConsumerPool {
    fn new() -> ConsumerPool {
        ConsumerPool {
            machine: new_queue(false),
            now: 1_000,
            work: VecDeque::new(),
            served: Vec::new(),
        }
    }

    fn send(&mut self, tenant: &str, count: usize) {
        let entry =
            SendEntry { body: "x".into(), group: tenant.to_owned(), ..SendEntry::default() };
        let send = SendMessages { entries: vec![entry; count] };
        apply(&mut self.machine, self.now, QueueOp::Send(send));
    }

    /// Finishes the earliest work if all consumers are busy, and then receives up to `max`
    /// messages.
    fn step(&mut self, consumers: usize, max: u32, duration: impl Fn(&str) -> u64) {
        self.now += 10;
        if self.work.len() >= consumers {
            let (done, receipt) = self.work.pop_front().expect("a consumer is busy");
            self.now = self.now.max(done);
            delete(&mut self.machine, self.now, receipt);
        }
        let receive =
            ReceiveMessages { max, visibility_ms: 43_200_000, ..ReceiveMessages::default() };
        let answer = apply(&mut self.machine, self.now, QueueOp::Receive(receive));
        let QueueAnswer::Received(received) = answer else { panic!("{answer:?}") };
        for message in received.messages {
            let done = self.now + duration(&message.group);
            self.work.push_back((done, message.receipt.expect("a receipt")));
            self.served.push(message.group);
        }
        self.work.make_contiguous().sort_by_key(|(done, _)| *done);
    }

    /// Returns the number of deliveries before this tenant's first.
    fn wait_of(&self, tenant: &str) -> Option<usize> {
        self.served.iter().position(|served| served == tenant)
    }
}

/// The deliveries that a quiet tenant may wait for each noisy one. Eleven make a tenant noisy, and
/// one receive may be in progress.
const WAIT_MAX: usize = 20;

#[test]
fn a_quiet_tenant_hardly_waits() {
    for seed in SEEDS {
        let mut random = SplitMix64(seed);
        let mut pool = ConsumerPool::new();
        let noisy = random.below(3) + 1;
        for tenant in 0..noisy {
            pool.send(&format!("loud-{tenant}"), 400);
        }
        let consumers = random.below(20) as usize + 1;
        let max = random.below(10) as u32 + 1;
        let slow = random.below(1_000);
        for step in 0..200 {
            let duration = |tenant: &str| if tenant.starts_with("loud") { slow } else { 10 };
            pool.step(consumers, max, duration);
            if step % 20 == 10 {
                let (quiet, before) = (format!("quiet-{step}"), pool.served.len());
                pool.send(&quiet, 1);
                while pool.wait_of(&quiet).is_none() {
                    assert!(
                        pool.served.len() - before <= WAIT_MAX * noisy as usize,
                        "seed {seed}: {quiet} waits"
                    );
                    pool.step(consumers, max, duration);
                }
            }
        }
    }
}

#[test]
fn tenants_with_as_much_to_do_share_alike() {
    for seed in SEEDS {
        let mut random = SplitMix64(seed);
        let mut pool = ConsumerPool::new();
        // The tenants send in turn, so without fairness the last would wait for all the others.
        for tenant in ["a", "b", "c", "d"] {
            pool.send(tenant, 500);
        }
        let (consumers, max) = (random.below(12) as usize + 1, random.below(10) as u32 + 1);
        while pool.served.len() < 1_000 {
            pool.step(consumers, max, |_| 10);
        }
        let mut shares: BTreeMap<&str, usize> = BTreeMap::new();
        for tenant in &pool.served[200..1_000] {
            *shares.entry(tenant).or_default() += 1;
        }
        assert_eq!(shares.len(), 4, "seed {seed}");
        assert!(shares.values().all(|share| (150..250).contains(share)), "seed {seed}: {shares:?}");
    }
}

#[test]
fn nobody_starves() {
    let mut pool = ConsumerPool::new();
    // This tenant's consumers hang, so it is noisy. Quiet tenants keep the other consumers busy.
    pool.send("stuck", 10);
    for _ in 0..3 {
        pool.step(5, 1, |_| 43_000_000);
    }
    let before = pool.served.len();
    let mut number = 0;
    while pool.served[before..].iter().all(|tenant| tenant != "stuck") {
        assert!(pool.served.len() - before <= 101, "stuck has waited for all of {:?}", pool.served);
        number += 1;
        pool.send(&format!("other-{number}"), 1);
        pool.send("", 1);
        pool.step(5, 1, |_| 10);
    }
    assert!(pool.served.len() - before > 10, "it was quiet too soon");
}
