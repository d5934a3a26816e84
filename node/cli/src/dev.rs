//! What `millrace dev` tells commands about itself, and `millrace env`.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;
use clap::Args;
use http::Uri;
use node_client::ApiTarget;
use node_client::exit::ExitKind;
use node_core::http_client;
use raft::env::Env;
use serde::{Deserialize, Serialize};

use crate::print;

/// Where `dev` serves its [`DevDescription`], without a signature. A server answers unknown files
/// of the console with 404. On other paths, it would record a denied call.
pub const DESCRIPTION_PATH: &str = "/_millrace/console/dev.json";
pub(crate) const DEFAULT_ENDPOINT: &str = "http://127.0.0.1:4566";
pub(crate) const TIMEOUT: Duration = Duration::from_secs(10);

/// How to reach the nodes of a `dev`. It has no secret.
#[derive(Serialize, Deserialize)]
pub struct DevDescription {
    /// The cluster id, or empty during a start or reset.
    pub cluster: String,
    /// The peer port and the admin port of each running node. They listen on 127.0.0.1.
    pub ports: Vec<(u16, u16)>,
    /// Why it cannot serve, if so.
    pub problem: Option<String>,
    /// Whether it runs with `--auth enforce`.
    pub is_enforcing: bool,
    /// The directory of the operator's certificate. Only its owner can read the key.
    pub tls_dir: Option<PathBuf>,
}

/// An endpoint has answered, and is something else.
#[derive(Debug, thiserror::Error)]
#[error("{0} is not a `millrace dev`")]
pub(crate) struct NotDev(String);

impl DevDescription {
    /// Asks the API at `endpoint`. Fails unless that is a `dev`.
    pub(crate) async fn fetch(env: &Env, endpoint: &str, limit: Duration) -> anyhow::Result<Self> {
        let url: Uri = endpoint.parse().with_context(|| format!("{endpoint} is not a URL"))?;
        let mut target = ApiTarget::at(url.clone());
        target.ca_bundle = variable("AWS_CA_BUNDLE");
        let request = async {
            let stream = target.open(env, &url).await?;
            let host = url.authority().map_or("", |authority| authority.as_str());
            let response = http_client::get(stream, host, DESCRIPTION_PATH, &[]).await?;
            let description = serde_json::from_slice(response.body()).ok();
            description.ok_or_else(|| NotDev(endpoint.to_owned()).into())
        };
        let late =
            ExitKind::Unreachable.with_message(format!("{endpoint} did not respond in time"));
        tokio::time::timeout(limit, request).await.context(late)?
    }

    /// The shell commands that point clients at this `dev`, and away from any other cluster.
    pub fn variables(&self, endpoint: &str) -> Vec<String> {
        let keys = if self.is_enforcing {
            "# Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY to the root's key."
        } else {
            "export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test"
        };
        let mut lines = vec![
            format!("export AWS_ENDPOINT_URL={}", print::quote(endpoint)),
            keys.to_owned(),
            "export AWS_REGION=us-east-1 AWS_DEFAULT_REGION=us-east-1".to_owned(),
            "unset MILLRACE_SERVER MILLRACE_ADMIN".to_owned(),
        ];
        let directory = self.tls_dir.as_ref().map(|path| print::quote(&path.to_string_lossy()));
        lines.extend(directory.map(|path| format!("export MILLRACE_TLS_DIR={path}")));
        lines
    }
}

/// Flags of `env`.
#[derive(Args, Debug)]
pub struct EnvFlags {
    /// The URL of `dev`.
    #[arg(long, alias = "endpoint-url", env = "AWS_ENDPOINT_URL", value_name = "URL")]
    #[arg(default_value = DEFAULT_ENDPOINT)]
    endpoint: String,
}

pub(crate) async fn print_variables(env: &Env, flags: &EnvFlags) -> anyhow::Result<()> {
    let dev = DevDescription::fetch(env, &flags.endpoint, TIMEOUT).await?;
    print::lines(dev.variables(flags.endpoint.trim_end_matches('/')));
    Ok(())
}

/// An environment variable. An empty one counts as absent.
pub(crate) fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}
