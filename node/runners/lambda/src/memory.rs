//! Measures the memory of a function's processes.

use std::fs::{read_dir, read_to_string};

/// The most files that one measurement reads.
const READS_MAX: usize = 256;

/// The resident bytes of the largest of a process and its descendants, without mapped files. A sum
/// would count the pages that they share several times.
pub(crate) fn largest_resident_bytes(pid: u32) -> u64 {
    let pages = descendants(pid, READS_MAX).filter_map(|pid| private_pages(&pid)).max();
    pages.unwrap_or_default() * rustix::param::page_size() as u64
}

/// The ids of a process and its descendants. It visits at most `reads_max` processes and threads.
pub(crate) fn descendants(pid: u32, reads_max: usize) -> impl Iterator<Item = String> {
    let (mut left, mut reads) = (vec![pid.to_string()], 0..reads_max);
    let mut last: Option<String> = None;
    std::iter::from_fn(move || {
        let threads = last.take().and_then(|pid| read_dir(format!("/proc/{pid}/task")).ok());
        for (thread, _) in threads.into_iter().flatten().flatten().zip(&mut reads) {
            let children = read_to_string(thread.path().join("children")).unwrap_or_default();
            left.extend(children.split_whitespace().map(str::to_owned));
        }
        last = reads.next().and_then(|_| left.pop());
        last.clone()
    })
}

fn private_pages(pid: &str) -> Option<u64> {
    let statm = read_to_string(format!("/proc/{pid}/statm")).ok()?;
    let mut fields = statm.split(' ').skip(1).flat_map(str::parse::<u64>);
    let (resident, shared) = (fields.next()?, fields.next()?);
    resident.checked_sub(shared)
}
