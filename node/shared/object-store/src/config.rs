//! The settings of object stores and of tiered storage.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use raft::env::Env;

use crate::store::{NoStore, ObjectStore, RemoteConfig, RemoteStore};

/// A node's settings for tiered storage.
#[derive(Clone, Debug)]
pub struct TierConfig {
    /// Where the objects are. It must be the same on all nodes.
    pub prefix: PrefixConfig,
    /// How long blocks stay on disks that have room.
    pub local_retention: Duration,
    /// The size of a full object.
    pub object_bytes: u64,
    /// The memory for pages that were read.
    pub cache_bytes: u64,
    /// How long a dead object is kept for reads and backups that are running.
    pub delete_after: Duration,
}

/// A key prefix in a bucket, and the store that has it.
#[derive(Clone, Debug)]
pub struct PrefixConfig {
    /// The store.
    pub store: StoreConfig,
    /// The bucket, which must exist.
    pub bucket: String,
    /// The start of all keys. It may be empty.
    pub prefix: String,
}

/// Where the objects are.
#[derive(Clone, Debug, Default)]
pub enum StoreConfig {
    /// Nowhere: calls get an error that names the flag.
    #[default]
    None,
    /// In a server that speaks S3.
    Remote(RemoteConfig),
    /// In a store that the nodes of this process share.
    Custom(Arc<dyn ObjectStore>),
}

impl StoreConfig {
    /// A client of the store.
    pub fn open(&self, env: &Env) -> Arc<dyn ObjectStore> {
        match self {
            StoreConfig::None => Arc::new(NoStore),
            StoreConfig::Remote(config) => Arc::new(RemoteStore::new(config.clone(), env)),
            StoreConfig::Custom(store) => store.clone(),
        }
    }
}

impl RemoteConfig {
    /// Validates the flags that start with `--PREFIX-`, and reads the credentials.
    ///
    /// # Errors
    /// A message that names the invalid flag.
    pub fn from_flags(
        prefix: &str,
        endpoint: &str,
        region: Option<&str>,
        credentials_file: Option<&Path>,
    ) -> Result<RemoteConfig, String> {
        // These have no flags, because other users of a machine can see a process's arguments.
        let variables = ["ACCESS_KEY_ID", "SECRET_ACCESS_KEY"]
            .map(|name| format!("MILLRACE_{}_{name}", prefix.to_uppercase()));
        let advice = variables.join(" and ");
        let is_origin = endpoint.parse().is_ok_and(|url: http::Uri| {
            matches!(url.scheme_str(), Some("http" | "https")) && url.path() == "/"
        });
        if !is_origin || endpoint.contains(['@', '?', '#']) {
            return Err(format!(
                "--{prefix}-endpoint must be http(s)://HOST[:PORT], without a path"
            ));
        }
        let region = region.filter(|region| !region.is_empty());
        let region = api_wire::types::Region::parse(region.unwrap_or("us-east-1"));
        let text = match credentials_file {
            Some(path) if !path.as_os_str().is_empty() => std::fs::read_to_string(path)
                .map_err(|error| format!("cannot read --{prefix}-credentials-file: {error}"))?,
            _ => variables.map(|name| std::env::var(name).unwrap_or_default()).join(":"),
        };
        let (id, secret) = text.split_once(':').unwrap_or_default();
        let [access_key_id, secret] = [id, secret].map(|part| part.trim().to_owned());
        if [&access_key_id, &secret]
            .iter()
            .any(|part| part.is_empty() || part.contains(char::is_control))
        {
            return Err(format!(
                "--{prefix}-endpoint needs credentials: set {advice}, or write \
                 ACCESS_KEY_ID:SECRET into --{prefix}-credentials-file"
            ));
        }
        Ok(RemoteConfig {
            endpoint: endpoint.trim_end_matches('/').to_owned(),
            region: region
                .ok_or_else(|| format!("--{prefix}-region must be a name such as us-east-1"))?
                .to_string(),
            access_key_id,
            secret,
        })
    }
}
