//! Storage in a bucket. Flink reaches it with Apache's plugin, and with the same credentials.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use api_s3::Operation;
use api_s3::xml::Listing;
use futures::future::{BoxFuture, try_join_all};
use http::header::{CONTENT_TYPE, HeaderValue};
use node_object_store::{ObjectStore, RemoteConfig, StoreConfig, StoreRequest};
use raft::env::Env;

use super::FlinkStorage;

/// A page has up to 1,000 files.
const PAGES_MAX: usize = 1_000;
const DELETES_AT_ONCE: usize = 16;

/// Flags for a `--state` in S3.
#[derive(clap::Args, Debug, Default)]
pub(crate) struct BucketFlags {
    /// URL of the S3-compatible store that has the bucket of --state.
    #[arg(long, env = "MILLRACE_STATE_ENDPOINT")]
    pub(super) state_endpoint: Option<String>,
    /// Region of that store [default: us-east-1].
    #[arg(long, env = "MILLRACE_STATE_REGION", requires = "state_endpoint")]
    state_region: Option<String>,
    /// File with that store's ACCESS_KEY_ID:SECRET, which all applications can use [default: the
    /// variables MILLRACE_STATE_ACCESS_KEY_ID and MILLRACE_STATE_SECRET_ACCESS_KEY].
    #[arg(long, env = "MILLRACE_STATE_CREDENTIALS_FILE", requires = "state_endpoint")]
    state_credentials_file: Option<PathBuf>,
}

pub(super) struct BucketStorage {
    store: Arc<dyn ObjectStore>,
    config: RemoteConfig,
    name: String,
    /// Empty, or with a final slash.
    prefix: String,
    url: String,
}

impl BucketStorage {
    /// `path` is `BUCKET` or `BUCKET/PREFIX`.
    pub(super) fn open(path: &str, flags: &BucketFlags, env: &Env) -> Result<BucketStorage> {
        let endpoint = flags.state_endpoint.as_ref().context("S3 needs --state-endpoint")?;
        let (region, file) =
            (flags.state_region.as_deref(), flags.state_credentials_file.as_deref());
        let config = RemoteConfig::from_flags("state", endpoint, region, file);
        let config = config.map_err(anyhow::Error::msg)?;
        // Flink would normalise other paths, and then write where the runner does not look.
        let path = path.trim_end_matches('/');
        ensure!(
            path.split('/').all(|part| !matches!(part, "" | "." | ".."))
                && path.chars().all(|c| c.is_ascii_alphanumeric() || "/-_.".contains(c)),
            "--state must be s3://BUCKET/PREFIX, with letters, digits, -, _ and ."
        );
        let mut parts = path.split('/');
        Ok(BucketStorage {
            store: StoreConfig::Remote(config.clone()).open(env),
            config,
            name: parts.next().unwrap_or_default().to_owned(),
            prefix: parts.flat_map(|part| [part, "/"]).collect(),
            url: format!("s3://{path}"),
        })
    }

    async fn write(&self, operation: Operation, file: String) -> Result<()> {
        let mut request =
            StoreRequest::new(operation, &self.name, &format!("{}{file}", self.prefix));
        if file.ends_with('/') {
            request
                .headers
                .insert(CONTENT_TYPE, HeaderValue::from_static("application/x-directory"));
        }
        let written = self.store.call(request).await.map(drop);
        written.with_context(|| format!("cannot change {}/{file}", self.url))
    }
}

impl FlinkStorage for BucketStorage {
    fn url(&self) -> &str {
        &self.url
    }

    fn configure(&self, options: &mut BTreeMap<String, String>) {
        let RemoteConfig { endpoint, access_key_id, secret, .. } = &self.config;
        for (key, value) in [
            ("s3.endpoint", endpoint.as_str()),
            ("s3.path.style.access", "true"),
            ("s3.access-key", access_key_id),
            ("s3.secret-key", secret),
        ] {
            options.entry(key.to_owned()).or_insert_with(|| value.to_owned());
        }
        // The store may be AWS's own, whose names would otherwise lead to the cluster.
        let url = endpoint.parse::<http::Uri>().unwrap_or_default();
        let reachable = options.entry("millrace.reachable-domains".to_owned()).or_default();
        reachable.extend([",", url.host().unwrap_or_default()]);
    }

    fn check(&self, runtime: &str) -> Result<(), String> {
        crate::install::find_s3_plugin(runtime)
    }

    fn list(&self, directory: String) -> BoxFuture<'_, Result<Vec<String>>> {
        Box::pin(async move {
            let prefix = format!("{}{directory}/", self.prefix);
            let failed = || format!("cannot list {}/{directory}", self.url);
            let (mut files, mut marker) = (Vec::new(), String::new());
            for _ in 0..PAGES_MAX {
                let request = StoreRequest::new(Operation::ListObjects, &self.name, "");
                let request = request.with("prefix", &prefix).with("marker", marker);
                let listing =
                    node_object_store::request_document::<Listing>(&*self.store, request).await;
                let page = listing.with_context(failed)?.page().with_context(failed)?;
                let names = page.objects.iter().filter_map(|it| it.key.strip_prefix(&prefix));
                files.extend(names.map(str::to_owned));
                let Some(next) = page.next else { return Ok(files) };
                marker = next;
            }
            anyhow::bail!("{}: it has too many files", failed())
        })
    }

    fn mark(&self, file: String) -> BoxFuture<'_, Result<()>> {
        Box::pin(self.write(Operation::PutObject, file))
    }

    /// SeaweedFS describes a directory as an empty file, unless it has a marker. Flink would then
    /// look for the state's files one level too high.
    fn prepare_restore(&self, directory: String) -> BoxFuture<'_, Result<()>> {
        self.mark(directory + "/")
    }

    fn remove(&self, directory: String) -> BoxFuture<'_, Result<()>> {
        Box::pin(async move {
            let all = self.list(directory.clone()).await?.into_iter();
            let (markers, files): (Vec<_>, Vec<_>) =
                all.map(|file| format!("{directory}/{file}")).partition(|file| file.ends_with('/'));
            // Some stores remove only the marker of an empty directory.
            for files in files.chunks(DELETES_AT_ONCE).chain(markers.rchunks(1)) {
                let deletes =
                    files.iter().map(|file| self.write(Operation::DeleteObject, file.clone()));
                try_join_all(Vec::from_iter(deletes)).await?;
            }
            Ok(())
        })
    }
}
