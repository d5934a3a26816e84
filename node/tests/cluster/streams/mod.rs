//! Kinesis streams: the largest record, retention, and records that stay in the log.

mod large;
mod retention;
mod written_once;
