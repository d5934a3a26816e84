//! Measures the process's memory, processor time and disk space, for metrics and admission control.
//!
//! It reads `/proc` and `statvfs` on Linux, and other systems report little of this. The memory
//! limit takes control groups into account, so that a node in a container sees its real limit.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use rustix::process::{Resource, getrlimit};

use super::Watchdog;
use crate::{DiskSpace, HostResources, ProcessUsage, StallStats};

/// The unit of `st_blocks`, which is independent of the file system's block size.
const BLOCK_BYTES: u64 = 512;
/// Clock ticks in a second, as `/proc` counts them: the kernel's `USER_HZ`, which is 100 wherever
/// Rust runs on Linux.
const TICKS_PER_SECOND: u64 = 100;

/// The real operating system.
#[derive(Default)]
pub struct LinuxHost {
    /// Watches the runtime's threads, if installed.
    pub watchdog: Option<Arc<Watchdog>>,
}

impl HostResources for LinuxHost {
    fn process(&self) -> Option<ProcessUsage> {
        let stat = ProcStat::of(&fs::read_to_string("/proc/self/stat").ok()?)?;
        let limit = getrlimit(Resource::Nofile).current;
        // The count includes the descriptor that reads this directory.
        let descriptors = fs::read_dir("/proc/self/fd").ok()?.count() as u64;
        Some(ProcessUsage {
            cpu: ticks(stat.cpu_ticks),
            resident_bytes: stat.resident_pages * rustix::param::page_size() as u64,
            virtual_bytes: stat.virtual_bytes,
            descriptors: descriptors.saturating_sub(1),
            descriptors_max: limit,
            threads: stat.threads,
            started: booted(&fs::read_to_string("/proc/stat").ok()?)? + ticks(stat.start_ticks),
        })
    }

    fn space(&self, path: &Path) -> Option<DiskSpace> {
        let stats = rustix::fs::statvfs(path).ok()?;
        Some(DiskSpace {
            total_bytes: stats.f_blocks.saturating_mul(stats.f_frsize),
            free_bytes: stats.f_bavail.saturating_mul(stats.f_frsize),
        })
    }

    fn memory_limit(&self) -> Option<u64> {
        let machine = fs::read_to_string("/proc/meminfo").ok();
        let machine = machine.as_deref().and_then(memory_total);
        let own = fs::read_to_string("/proc/self/cgroup").unwrap_or_default();
        let groups = limit_files(&own).into_iter();
        let groups = groups.filter_map(|file| fs::read_to_string(file).ok()?.trim().parse().ok());
        // Without a limit, cgroup v1 reports a number near 2^63, and v2 a word.
        groups.chain(machine).min()
    }

    fn occupied(&self, directory: &Path) -> Option<u64> {
        let own = fs::symlink_metadata(directory).ok()?;
        let mut bytes = own.blocks() * BLOCK_BYTES;
        // Files deleted during the walk are skipped.
        for entry in fs::read_dir(directory).ok()?.flatten() {
            bytes += match entry.metadata() {
                Ok(file) if file.is_dir() => self.occupied(&entry.path()).unwrap_or(0),
                // The names of a linked file share its space.
                Ok(file) => file.blocks() * BLOCK_BYTES / file.nlink().max(1),
                Err(_) => 0,
            };
        }
        Some(bytes)
    }

    fn stalls(&self) -> Option<StallStats> {
        self.watchdog.as_ref().map(|watchdog| watchdog.stats())
    }
}

/// The machine's memory in bytes, from `/proc/meminfo`.
fn memory_total(text: &str) -> Option<u64> {
    let line = text.lines().find_map(|line| line.strip_prefix("MemTotal:"))?;
    let kib: u64 = line.trim().strip_suffix("kB")?.trim().parse().ok()?;
    Some(kib * 1024)
}

/// Lists the files that may limit this process's memory, given `/proc/self/cgroup`. The limits of
/// parent groups apply too.
fn limit_files(text: &str) -> Vec<String> {
    let mut files = vec!["/sys/fs/cgroup/memory/memory.limit_in_bytes".to_owned()];
    for line in text.lines() {
        let mut fields = line.splitn(3, ':').skip(1);
        let (Some(controllers), Some(path)) = (fields.next(), fields.next()) else {
            continue;
        };
        let (directory, file) = match controllers {
            "" => ("/sys/fs/cgroup", "memory.max"),
            "memory" => ("/sys/fs/cgroup/memory", "memory.limit_in_bytes"),
            _ => continue,
        };
        let mut path = Path::new(path);
        loop {
            let within = path.strip_prefix("/").unwrap_or(path);
            files.push(Path::new(directory).join(within).join(file).display().to_string());
            match path.parent() {
                Some(parent) => path = parent,
                None => break,
            }
        }
    }
    files
}

fn ticks(ticks: u64) -> Duration {
    Duration::from_millis(ticks.saturating_mul(1000 / TICKS_PER_SECOND))
}

/// When the machine was started, from `/proc/stat`.
fn booted(text: &str) -> Option<Duration> {
    let seconds = text.lines().find_map(|line| line.strip_prefix("btime "))?;
    Some(Duration::from_secs(seconds.trim().parse().ok()?))
}

/// The fields of `/proc/self/stat` that matter here (proc(5)).
#[derive(Debug, PartialEq, Eq)]
struct ProcStat {
    cpu_ticks: u64,
    threads: u64,
    start_ticks: u64,
    virtual_bytes: u64,
    resident_pages: u64,
}

impl ProcStat {
    fn of(text: &str) -> Option<ProcStat> {
        // Field 2 is a name in parentheses, which may contain anything. Field 3 follows it.
        let (_, fields) = text.rsplit_once(')')?;
        let fields: Vec<&str> = fields.split_whitespace().collect();
        let field = |number: usize| fields.get(number - 3)?.parse::<u64>().ok();
        Some(ProcStat {
            cpu_ticks: field(14)? + field(15)?,
            threads: field(20)?,
            start_ticks: field(22)?,
            virtual_bytes: field(23)?,
            resident_pages: field(24)?,
        })
    }
}

#[cfg(test)]
mod tests {
    use std::time::SystemTime;

    use super::*;

    #[test]
    fn a_process_name_may_have_parentheses_and_spaces() {
        let text = "7 (a) b (c) S 1 2 3 0 -1 4194560 10 11 12 13 140 15 0 0 20 0 9 0 2200 4096000 24 18446744073709551615";
        let expected = ProcStat {
            cpu_ticks: 155,
            threads: 9,
            start_ticks: 2200,
            virtual_bytes: 4_096_000,
            resident_pages: 24,
        };
        assert_eq!(ProcStat::of(text), Some(expected));
        assert_eq!(ProcStat::of("7 (a) S 1"), None);
        assert_eq!(
            booted("cpu 1 2\nbtime 1700000000\nprocesses 3\n"),
            Some(Duration::from_secs(1_700_000_000))
        );
    }

    #[test]
    fn limits_are_looked_for_in_all_groups_above() {
        let files = limit_files("12:cpu,cpuacct:/x\n5:memory:/kube/pod\n0::/a/b\n");
        let expected = [
            "/sys/fs/cgroup/memory/memory.limit_in_bytes",
            "/sys/fs/cgroup/memory/kube/pod/memory.limit_in_bytes",
            "/sys/fs/cgroup/memory/kube/memory.limit_in_bytes",
            "/sys/fs/cgroup/memory/memory.limit_in_bytes",
            "/sys/fs/cgroup/a/b/memory.max",
            "/sys/fs/cgroup/a/memory.max",
            "/sys/fs/cgroup/memory.max",
        ];
        assert_eq!(files, expected);
        assert_eq!(memory_total("MemTotal:       16 kB\nMemFree: 1 kB\n"), Some(16_384));
        assert!(LinuxHost::default().memory_limit().is_some_and(|limit| limit > 1 << 20));
    }

    #[test]
    fn this_process_and_its_disk_are_known() {
        let usage = LinuxHost::default().process().unwrap();
        assert!(
            usage.resident_bytes > 1 << 20 && usage.virtual_bytes >= usage.resident_bytes,
            "{usage:?}"
        );
        assert!(usage.descriptors > 2 && usage.threads > 1, "{usage:?}");
        let now = SystemTime::UNIX_EPOCH.elapsed().unwrap();
        assert!(usage.started < now, "{usage:?}");

        let dir = tempfile::tempdir().unwrap();
        let space = LinuxHost::default().space(dir.path()).unwrap();
        assert!(space.free_bytes <= space.total_bytes && space.total_bytes > 0, "{space:?}");
        let empty = LinuxHost::default().occupied(dir.path()).unwrap();
        fs::create_dir(dir.path().join("in")).unwrap();
        fs::write(dir.path().join("in/file"), vec![1; 100_000]).unwrap();
        assert!(LinuxHost::default().occupied(dir.path()).unwrap() >= empty + 100_000);
        assert_eq!(LinuxHost::default().occupied(&dir.path().join("nothing")), None);
    }
}
