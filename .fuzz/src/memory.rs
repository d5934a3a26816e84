//! A limit on the memory that a target allocates.
//!
//! libFuzzer's `-malloc_limit_mb` needs a sanitizer, and `-rss_limit_mb` samples once a second and
//! misses pages that were never touched. So the allocator counts. An allocation above the limit
//! aborts the process, and libFuzzer saves the input.

use std::alloc::System;

use cap::Cap;

/// The limit of targets that keep whole disks and state machines in memory.
const BYTES_MAX: usize = 512 << 20;
/// A request may take this much, plus [`REQUEST_FACTOR`] times its size.
const REQUEST_BASE_BYTES: usize = 16 << 20;
const REQUEST_FACTOR: usize = 10;

#[global_allocator]
static ALLOCATOR: Cap<System> = Cap::new(System, BYTES_MAX);

/// Limits further allocations to what a request of this size may take.
pub fn limit_to_request(bytes: usize) {
    let limit = ALLOCATOR.allocated() + REQUEST_BASE_BYTES + REQUEST_FACTOR * bytes;
    let set = ALLOCATOR.set_limit(limit);
    set.expect("the limit is above what is allocated");
}
