//! Clients under test that come from package registries, installed once under the target directory
//! and shared by all runs.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The directory `name` with what `install` puts into it, which is called unless it was, for the
/// same `wanted` (the text that pins what is to be installed), and `witness` is still there.
///
/// # Panics
/// If it cannot be installed: the tests that need it are not optional.
pub(super) fn once(
    name: &str,
    wanted: &str,
    witness: &str,
    install: impl FnOnce(&Path),
) -> PathBuf {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR"));
    // Another test process may be installing right now; the lock ends with this function.
    let lock = File::create(target.join(format!("{name}.lock")))
        .expect("the target directory is writable");
    lock.lock().expect("a fresh file can be locked");

    let directory = target.join(name);
    // Written last, so that a half-finished installation never counts.
    let stamp = directory.join("installed.txt");
    if fs::read_to_string(&stamp).is_ok_and(|has| has == wanted) && directory.join(witness).exists()
    {
        return directory;
    }
    if directory.exists() {
        fs::remove_dir_all(&directory).expect("the target directory is writable");
    }
    fs::create_dir(&directory).expect("the target directory is writable");
    install(&directory);
    fs::write(&stamp, wanted).expect("the target directory is writable");
    directory
}

/// The path of a program from a package of conda-forge.
pub(crate) fn conda_program(package: &str, version: &str, program: &str) -> PathBuf {
    let (wanted, path) = (format!("{package}={version}"), format!("prefix/bin/{program}"));
    let install = |directory: &Path| {
        run(Command::new("micromamba")
            .args(["create", "--yes", "--quiet", "--override-channels"])
            .args(["--channel", "conda-forge", &wanted, "--prefix"])
            .arg(directory.join("prefix")));
    };
    once(package, &wanted, &path, install).join(path)
}

/// Runs an installer.
pub(super) fn run(command: &mut Command) {
    let out = command.output().unwrap_or_else(|e| panic!("{command:?}: {e}"));
    let (stdout, stderr) =
        (String::from_utf8_lossy(&out.stdout), String::from_utf8_lossy(&out.stderr));
    assert!(out.status.success(), "{command:?} failed:\n{stdout}{stderr}");
}
