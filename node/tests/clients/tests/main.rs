//! Real clusters with clients in other languages, and tests that need other programs, such as
//! `unshare`. `.ci/clients` installs what they need and runs them. A missing tool is a failure.

#![allow(clippy::unwrap_used, reason = "a panic is how a test reports")]

mod access;
mod admin_topics;
mod alarms;
mod all_operations;
mod analytics_control;
mod analytics_lifecycle;
mod autoscaling;
mod bench;
mod cloudwatch_queries;
mod commands;
mod console;
mod custom_metrics;
mod dev;
mod documents;
mod events;
mod firehose_buffers;
mod firehose_control;
mod firehose_options;
mod flink_jars;
mod flink_sql;
mod frameworks;
mod full_disks;
mod heavy;
mod https;
mod javascript;
mod lambda;
mod lambda_control;
mod lambda_invoke;
mod lambda_mappings;
mod lambda_queues;
mod lambda_streams;
mod lambda_triggers;
mod memory;
mod metrics;
mod operator_roles;
mod overview;
mod peek_queues;
mod python;
mod redrive;
mod s3;
mod scaling_backends;
mod sealing;
mod service_metrics;
mod tiering;
mod tools;
mod video_capture;
mod video_commands;
mod video_control;
mod video_play;
mod video_reading;
mod video_store;
mod web_pages;
mod words;
