//! Kinesis streams: followers that catch up, shards that split and merge, and bytes written.

mod catch_up;
mod on_demand;
mod resharding;
mod written_once;
