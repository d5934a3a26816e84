//! Damages the current host's share of the cluster's data, while no node runs on it.
//!
//! All hosts draw from one generator, so their shares do not overlap, and a good copy is left:
//! - Any host may lose what only describes its log: votes, purges and headers of batches.
//! - Each host gets one flipped bit in each checkpoint, which its checksum can correct.
//! - A group loses either entries or payloads. An entry is damaged on at most one host, which its
//!   index chooses. Payloads are damaged on one host for each group.

use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use turmoil::fs::shim::std::fs::{self, OpenOptions};

use super::HostFaults;
use super::log::{self, ENTRY, list};
use crate::rng::Rng;

const SECTOR_BYTES: usize = 512;
/// The share of groups that lose payloads.
const PAYLOADS_PERCENT: u64 = 40;

/// What one host may damage.
pub(crate) struct DamageAllowance {
    /// The host's position among `hosts`, from 0.
    pub(crate) host: u64,
    pub(crate) hosts: u64,
    /// The same on all hosts.
    pub(crate) rng: Rng,
}

impl DamageAllowance {
    /// Durably damages the data directory, and says what it did.
    pub(crate) fn damage(&self, data: &Path, faults: &HostFaults) -> io::Result<String> {
        let mut rng = self.rng.child(&format!("host {}", self.host));
        let records = self.damage_log(&data.join("wal"), &mut rng)?;
        let checkpoints = flip_checkpoints(&data.join("checkpoints"), &mut rng)?;
        let files = self.damage_payloads(&data.join("payloads"), faults, &mut rng)?;
        Ok(format!(
            "damage in {records} log records, {checkpoints} checkpoints and {files} payload files"
        ))
    }

    /// Whether a group loses payloads, and the host of those or of its first entry.
    fn plan(&self, group: u64) -> (bool, u64) {
        let mut rng = self.rng.child(&format!("group {group}"));
        (rng.percent(PAYLOADS_PERCENT), rng.range(0..self.hosts))
    }

    fn has_entry(&self, group: u64, index: u64) -> bool {
        let (loses_payloads, first) = self.plan(group);
        !loses_payloads && (first + index) % self.hosts == self.host
    }

    /// Spoils up to a sector in each of some records.
    fn damage_log(&self, directory: &Path, rng: &mut Rng) -> io::Result<usize> {
        let (percent, mut count) = (*rng.pick(&[2, 10, 50]), 0);
        for segment in log::segments(directory)? {
            let mut bytes = segment.bytes.clone();
            for record in segment.outlined() {
                let is_own = record.kind != ENTRY || self.has_entry(record.group, record.index);
                if is_own && rng.percent(percent) {
                    let start = record.range.start + rng.below(record.range.len());
                    let end = record.range.end.min(start + 1 + rng.below(SECTOR_BYTES));
                    for byte in &mut bytes[start..end] {
                        *byte ^= (rng.next() as u8) | 1;
                    }
                    count += 1;
                }
            }
            if bytes != segment.bytes {
                write_durably(&segment.path, &bytes, 0)?;
            }
        }
        Ok(count)
    }

    /// Removes some files, and gives the others a bad byte.
    fn damage_payloads(
        &self,
        directory: &Path,
        faults: &HostFaults,
        rng: &mut Rng,
    ) -> io::Result<usize> {
        let mut count = 0;
        for (group, directory) in numbered(directory) {
            if self.plan(group) != (true, self.host) {
                continue;
            }
            let removed_percent = *rng.pick(&[0, 30, 100]);
            for (_, path) in numbered(&directory) {
                if rng.percent(removed_percent) {
                    fs::remove_file(&path)?;
                } else {
                    let at = rng.range(0..fs::metadata(&path)?.len().max(1));
                    faults.bit_rot.lock().corrupt(&path, at);
                }
                count += 1;
            }
            fs::sync_dir(&directory)?;
        }
        Ok(count)
    }
}

fn flip_checkpoints(directory: &Path, rng: &mut Rng) -> io::Result<usize> {
    let mut paths = list(directory);
    paths.retain(|path| path.extension().is_some_and(|end| end == "rows"));
    for path in &paths {
        let bytes = fs::read(path)?;
        let at = rng.below(bytes.len().max(1));
        if let Some(byte) = bytes.get(at) {
            write_durably(path, &[*byte ^ (1_u8 << rng.below(8))], at as u64)?;
        }
    }
    Ok(paths.len())
}

/// The entries of a directory whose names are numbers.
pub(super) fn numbered(directory: &Path) -> Vec<(u64, PathBuf)> {
    let parse = |path: PathBuf| {
        let number = path.file_name()?.to_str()?.parse::<u64>().ok()?;
        Some((number, path))
    };
    list(directory).into_iter().filter_map(parse).collect()
}

pub(super) fn write_durably(path: &Path, bytes: &[u8], offset: u64) -> io::Result<()> {
    let file = OpenOptions::new().read(true).write(true).create(true).open(path)?;
    file.write_all_at(bytes, offset)?;
    file.sync_data()
}
