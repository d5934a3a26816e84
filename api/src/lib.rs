//! The table of all [`services`], and re-exports of the crates that define the client-facing API.
//!
//! `api-wire` has the protocols and names no service. Each service is a crate in `api/services`.
//! Code that serves one service depends on those two crates, not on this one. A new service is a
//! crate, a row in [`services`] and a variant of [`services::AnyOperation`].

pub mod services;

pub use api_admin as admin;
pub use api_analytics as analytics;
pub use api_autoscaling as autoscaling;
pub use api_cloudwatch as cloudwatch;
pub use api_dynamodb as dynamodb;
pub(crate) use api_ec2 as ec2;
pub use api_firehose as firehose;
pub use api_glue as glue;
pub use api_iam as iam;
pub use api_kinesis as kinesis;
pub use api_kms as kms;
pub use api_lambda as lambda;
pub use api_logs as logs;
pub use api_s3 as s3;
pub use api_sns as sns;
pub use api_sqs as sqs;
pub use api_sts as sts;
pub use api_video as video;
pub use api_wire::{
    arn, endpoint, error, foreign, json, protocol, signature, sigv4, text, timestamp, types,
};
