//! Paths in Cargo's target directory. Cargo compiles them into integration tests but not into a
//! library, so they are found at run time.

use std::path::PathBuf;

/// The binary under test, which Cargo builds before any integration test of the package `node`.
pub(crate) fn millrace() -> PathBuf {
    // Older versions of Cargo do not set this for a running test, and always use the layout below.
    if let Some(path) = std::env::var_os("CARGO_BIN_EXE_millrace") {
        return path.into();
    }
    let test = std::env::current_exe().expect("a process knows its program");
    let profile = test.ancestors().nth(2).expect("tests are in target/debug/deps");
    profile.join("millrace")
}

/// The directory for the nodes' data. Unlike `/tmp`, it is rarely in memory.
pub(crate) fn tmp() -> PathBuf {
    let millrace = millrace();
    let target = millrace.ancestors().nth(2).expect("it is in target/debug");
    let tmp = target.join("tmp");
    std::fs::create_dir_all(&tmp).expect("the target directory is writable");
    tmp
}
