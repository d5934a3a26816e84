//! Kinesis streams: the largest record, shards that split and merge by themselves, and retention.

mod catch_up;
mod large;
mod on_demand;
mod resharding;
mod retention;
mod written_once;
