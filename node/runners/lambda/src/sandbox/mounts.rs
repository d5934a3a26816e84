//! The files of a sandbox. It starts empty, so whatever is not listed here is invisible.

use std::fs::{read_dir, read_link};
use std::io;
use std::path::{Path, PathBuf};

use super::Options;

/// Where a sandbox has the function's code, its layers and its temporary files.
const TASK: &str = "/var/task";
const LAYERS: &str = "/opt";
const TMP: &str = "/tmp";
/// Each mount slows the next one, and bubblewrap takes only 9,000 words of options.
const LAYER_MOUNTS_MAX: usize = 500;

/// Programs, libraries, and the description of the processors.
const SYSTEM: &str = "/usr /bin /sbin /lib /lib32 /lib64 /nix/store /sys/devices/system/cpu";
/// The parts of `/etc` that libraries read. Other parts can hold keys, such as a node's.
const SETTINGS: &str = "alternatives ca-certificates crypto-policies fonts gai.conf group \
    host.conf hosts ld.so.cache localtime mime.types nsswitch.conf os-release passwd \
    pki/ca-trust pki/java pki/tls/cert.pem pki/tls/certs protocols resolv.conf services \
    ssl/cert.pem ssl/certs ssl/openssl.cnf";

/// The host's directories for one process. Only `tmp` is writable.
#[derive(Clone, Copy)]
pub(crate) struct SandboxMounts<'a> {
    pub(crate) task: &'a Path,
    pub(crate) layers: Option<&'a Path>,
    pub(crate) tmp: &'a Path,
    /// The interpreter and its packages. They keep their paths.
    pub(crate) runtime: &'a [PathBuf],
}

impl SandboxMounts<'_> {
    /// The same directories, as the process sees them in its sandbox.
    pub(crate) fn inside(self) -> Self {
        let layers = Some(Path::new(LAYERS));
        SandboxMounts { task: Path::new(TASK), layers, tmp: Path::new(TMP), runtime: self.runtime }
    }

    pub(super) fn add_to(&self, options: &mut Options, ca_bundle: Option<&Path>) -> io::Result<()> {
        options.add("--proc", &[&"/proc"])?;
        // A function of root could set `kernel.core_pattern`, which runs a program on the host.
        options.add("--remount-ro", &[&"/proc"])?;
        options.add("--dev", &[&"/dev"])?;
        options.add("--bind", &[&self.tmp, &TMP])?;
        options.add("--ro-bind", &[&self.task, &TASK])?;
        let mut shown = Vec::from_iter(SYSTEM.split_whitespace().map(PathBuf::from));
        shown.extend(SETTINGS.split_whitespace().map(|name| Path::new("/etc").join(name)));
        // Distributions link a JDK's configuration to a directory such as /etc/java-17-openjdk.
        let settings = read_dir("/etc").into_iter().flatten().flatten().map(|entry| entry.path());
        shown.extend(settings.filter(|path| path.to_string_lossy().starts_with("/etc/java")));
        let wanted = self.runtime.iter().map(PathBuf::as_path).chain(ca_bundle);
        let wanted = wanted.filter(|path| path.is_absolute());
        let wanted =
            wanted.flat_map(|path| path.canonicalize().map(|real| [path.to_owned(), real]));
        shown.extend(wanted.filter(|[_, real]| self.may_show(real)).flatten());
        // A directory sorts directly before its contents, which need no mounts of their own.
        shown.sort();
        shown.dedup_by(|later, earlier| later.starts_with(earlier));
        for path in &shown {
            match read_link(path) {
                Ok(target) if path.parent() == Some(Path::new("/")) => {
                    options.add("--symlink", &[&target, path])?;
                }
                _ => options.add("--ro-bind-try", &[path, path])?,
            }
        }
        self.add_layers(options, &shown)?;
        // Both are in memory, and no limit would count what a function wrote there.
        options.add("--remount-ro", &[&"/dev"])?;
        options.add("--remount-ro", &[&"/"])
    }

    /// A search path can name a directory that also has the user's home, or other functions.
    fn may_show(&self, path: &Path) -> bool {
        let has_home = std::env::home_dir().is_some_and(|home| home.starts_with(path));
        let has_mounts = [TASK, LAYERS, TMP].iter().any(|own| Path::new(own).starts_with(path));
        !has_home && !has_mounts && !self.tmp.starts_with(path)
    }

    /// If an interpreter of the host is in `/opt` too, each entry is mounted alone.
    fn add_layers(&self, options: &mut Options, shown: &[PathBuf]) -> io::Result<()> {
        let is_shared = shown.iter().any(|path| path.starts_with(LAYERS));
        if let Some(layers) = self.layers.filter(|_| !is_shared) {
            return options.add("--ro-bind", &[&layers, &LAYERS]);
        }
        options.add("--dir", &[&LAYERS])?;
        let entries = self.layers.map(read_dir).transpose()?.into_iter().flatten();
        for (index, entry) in entries.enumerate() {
            if index == LAYER_MOUNTS_MAX {
                let reason = format!("its layers put more than {index} entries directly in /opt");
                return Err(io::Error::new(io::ErrorKind::InvalidInput, reason));
            }
            let entry = entry?;
            let (source, mount_point) = (entry.path(), Path::new(LAYERS).join(entry.file_name()));
            if shown.iter().any(|path| path.starts_with(&mount_point)) {
                continue;
            }
            // A mount would follow a link on the host.
            if entry.file_type()?.is_symlink() {
                options.add("--symlink", &[&read_link(source)?, &mount_point])?;
            } else {
                options.add("--ro-bind", &[&source, &mount_point])?;
            }
        }
        Ok(())
    }
}
