//! The settings that `server` and `dev` share.

pub(crate) mod access;
pub(crate) mod api_tls;
pub(crate) mod cloudwatch;
pub(crate) mod ffmpeg;
pub(crate) mod firehose;
pub(crate) mod gateways;
pub(crate) mod lambda;
pub(crate) mod master_keys;
pub(crate) mod oidc;
pub(crate) mod quotas;
pub(crate) mod s3;
pub(crate) mod scaling;
