//! Clients that take minutes or need a large installation. `.ci/heavy-clients` runs them.
//!
//! Most are applications of Kinesis. The Kinesis Producer Library speaks HTTPS only, and the
//! Kinesis Client Library keeps its leases in DynamoDB.

mod application;
mod browser;
mod fleet;
mod flink_example;
mod flink_jars;
mod flink_runner;
mod flink_s3;
mod flink_sink;
mod flink_sql;
mod functions;
mod history;
mod leaders;
mod libraries;
mod producer;
mod program;
mod rules;
mod stage;
mod takeover;
mod users;
mod video_example;
