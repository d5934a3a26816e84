//! Operations, checks and errors of Managed Service for Apache Flink.

pub mod runner;
