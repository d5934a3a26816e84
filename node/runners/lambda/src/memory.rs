//! Measures the memory of a function's processes.

use std::fs::{read_dir, read_to_string};

/// The most files that one measurement reads.
const READS_MAX: usize = 256;

/// The resident bytes of the largest of a process and its descendants, without mapped files. A sum
/// would count the pages that they share several times.
pub(crate) fn largest_resident_bytes(pid: u32) -> u64 {
    let (mut left, mut pages, mut reads) = (vec![pid.to_string()], 0, 0..READS_MAX);
    while let Some((pid, _)) = left.pop().zip(reads.next()) {
        pages = pages.max(private_pages(&pid).unwrap_or_default());
        let threads = read_dir(format!("/proc/{pid}/task")).into_iter().flatten().flatten();
        for (thread, _) in threads.zip(&mut reads) {
            let children = read_to_string(thread.path().join("children")).unwrap_or_default();
            left.extend(children.split_whitespace().map(str::to_owned));
        }
    }
    pages * rustix::param::page_size() as u64
}

fn private_pages(pid: &str) -> Option<u64> {
    let statm = read_to_string(format!("/proc/{pid}/statm")).ok()?;
    let mut fields = statm.split(' ').skip(1).flat_map(str::parse::<u64>);
    let (resident, shared) = (fields.next()?, fields.next()?);
    resident.checked_sub(shared)
}
