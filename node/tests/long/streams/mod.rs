//! Kinesis streams: followers that catch up, and shards that split and merge.

mod catch_up;
mod on_demand;
mod resharding;
