//! Detects cycles of destinations. A trace header counts the records that each function has sent.
//!
//! As on AWS, the counts are in the member `Lineage`, such as `a87bd80c:1|68fd508a:5`.

use crate::function::FunctionName;

/// AWS stops a loop after about this many invocations of a function.
pub(crate) const ROUNDS_MAX: u32 = 16;
/// Further functions share the last count, because a bucket's event keeps only a short header.
const FUNCTIONS_MAX: usize = 12;
const MEMBER: &str = "Lineage=";

/// How often a function has sent a record in this trace.
pub(crate) fn rounds(trace: &str, function: &FunctionName) -> u32 {
    let (counts, own) = counts(trace, function);
    counts[own].1
}

/// The trace of a record that a function sends.
pub(crate) fn extend(trace: &str, function: &FunctionName) -> String {
    let (mut counts, own) = counts(trace, function);
    counts[own].1 = counts[own].1.saturating_add(1);
    let entries = Vec::from_iter(counts.iter().map(|(id, count)| format!("{id:08x}:{count}")));
    let others = Vec::from_iter(trace.split(';').filter(|member| !member.starts_with(MEMBER)));
    format!("{};{MEMBER}{}", others.join(";"), entries.join("|"))
}

/// The id and count of each function, and the index of this one. Other formats are ignored.
fn counts(trace: &str, function: &FunctionName) -> (Vec<(u32, u32)>, usize) {
    let member = trace.split(';').find_map(|member| member.strip_prefix(MEMBER));
    let entries = member.unwrap_or_default().split('|').filter_map(|entry| {
        let (id, count) = entry.split_once(':')?;
        Some((u32::from_str_radix(id, 16).ok()?, count.parse::<u32>().ok()?))
    });
    let mut counts = Vec::from_iter(entries.take(FUNCTIONS_MAX));
    let id = crc32c::crc32c(function.arn().as_bytes());
    let known = counts.iter().position(|(other, _)| *other == id);
    if known.is_none() && counts.len() < FUNCTIONS_MAX {
        counts.push((id, 0));
    }
    let own = known.unwrap_or(counts.len() - 1);
    (counts, own)
}
