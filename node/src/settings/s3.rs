//! Flags for the object store behind S3 and Firehose.

use std::path::PathBuf;

use clap::Args;
use node_core::config::errors::ConfigErrors;
use node_s3::{RemoteConfig, S3Config, StoreConfig};
use serde::Deserialize;

/// Flags for the object store. In a configuration file they form the table `s3`.
#[derive(Args, Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct S3Flags {
    /// URL of the S3-compatible store that holds the objects of S3 and Firehose. Use the same store
    /// on all nodes [default: none for server, a directory for dev].
    #[arg(long, env = "MILLRACE_S3_ENDPOINT", help_heading = "Object store")]
    #[serde(rename = "endpoint")]
    s3_endpoint: Option<String>,
    /// Region of the store [default: us-east-1].
    #[arg(long, env = "MILLRACE_S3_REGION", help_heading = "Object store")]
    #[serde(rename = "region")]
    s3_region: Option<String>,
    /// File with the store's ACCESS_KEY_ID:SECRET. It is read at startup [default: the variables
    /// MILLRACE_S3_ACCESS_KEY_ID and MILLRACE_S3_SECRET_ACCESS_KEY].
    #[arg(long, env = "MILLRACE_S3_CREDENTIALS_FILE", help_heading = "Object store")]
    #[serde(rename = "credentials_file")]
    s3_credentials_file: Option<PathBuf>,
    /// Comma-separated domains for clients that call BUCKET.DOMAIN instead of putting the bucket in
    /// the path [default: only localhost and s3.localhost].
    #[arg(long, env = "MILLRACE_S3_DOMAIN", value_delimiter = ',', help_heading = "Object store")]
    #[serde(rename = "domain")]
    s3_domain: Option<Vec<String>>,
}

impl S3Flags {
    /// Fills unset settings from `file`.
    pub(crate) fn or(self, file: S3Flags) -> S3Flags {
        S3Flags {
            s3_endpoint: self.s3_endpoint.or(file.s3_endpoint),
            s3_region: self.s3_region.or(file.s3_region),
            s3_credentials_file: self.s3_credentials_file.or(file.s3_credentials_file),
            s3_domain: self.s3_domain.or(file.s3_domain),
        }
    }

    /// Validates the flags, and reads the credentials. An empty string means unset.
    pub(crate) fn checked(&self, wrong: &mut ConfigErrors) -> S3Config {
        let store = match self.s3_endpoint.as_deref() {
            None | Some("") => Ok(StoreConfig::None),
            Some(endpoint) => {
                let (region, file) =
                    (self.s3_region.as_deref(), self.s3_credentials_file.as_deref());
                RemoteConfig::from_flags("s3", endpoint, region, file).map(StoreConfig::Remote)
            }
        };
        let domains = self.s3_domain.iter().flatten().filter(|domain| !domain.is_empty());
        let domains = Vec::from_iter(domains.map(|domain| domain.to_ascii_lowercase()));
        for domain in &domains {
            wrong.ensure(!domain.contains([':', '/']), || {
                format!("--s3-domain takes names such as s3.example.com, not {domain}")
            });
        }
        let store = store.map_err(|message| wrong.add(message)).unwrap_or_default();
        S3Config { store, domains, tier: None }
    }
}
