//! Transcript tests of the state machines, without Raft, disks or a network.
//!
//! Each file below `testscripts/` is a *script*: commands for one machine, with their expected
//! output. So a reviewer reads behaviour as text, and the machines' APIs can change without
//! touching the tests. One module for each kind of machine interprets the lines.
//!
//! A line that begins with `> ` is an input. The lines after it, up to the next input, comment or
//! empty line, are its output. `# ` begins a comment. After an intended change of behaviour, run
//! the tests with `MILLRACE_REWRITE=1` to rewrite the outputs, and review the diff.

mod catalog;
mod check;
mod line;
mod queue;
mod shard;
mod video;

#[test]
fn queue_scripts() {
    check::directory("queue", queue::QueueScript::new);
}

#[test]
fn shard_scripts() {
    check::directory("shard", shard::ShardScript::new);
}

#[test]
fn video_scripts() {
    check::directory("video", video::VideoScript::new);
}

#[test]
fn catalog_scripts() {
    check::directory("catalog", catalog::CatalogScript::new);
}
