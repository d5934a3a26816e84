//! Decides which node an operator's command calls. `node/cli/README.md` has the order.
//!
//! AWS_ENDPOINT_URL is often set for other programs. So it selects only a `dev`, and the command
//! says what it calls whenever the variable and the default mean different clusters.

use std::net::IpAddr;
use std::sync::Once;
use std::time::Duration;

use anyhow::{Context, anyhow};
use clap::Args;
use http::Uri;
use node_cluster::admin::status::fetch_node;
use raft::env::Env;

use crate::dev::{DEFAULT_ENDPOINT, DevDescription, NotDev, TIMEOUT, variable};
use crate::operator_tls::OperatorTls;

const DEFAULT_SERVER: &str = "127.0.0.1:4567";
const DEFAULT_API_PORT: u16 = 4566;
const DEFAULT_ADMIN_PORT: u16 = 4568;
/// A server whose API is overloaded must not delay its operator for long.
const DEFAULT_ENDPOINT_TIMEOUT: Duration = Duration::from_secs(2);

/// The flags that select a node.
#[derive(Args, Debug)]
#[group(skip)]
pub struct OperatorFlags {
    /// `host:port` of any node's peer listener. Backups take several, with commas between them
    /// [default: MILLRACE_SERVER, the `dev` at AWS_ENDPOINT_URL, or 127.0.0.1:4567].
    #[arg(long, global = true, help_heading = "Connection")]
    server: Option<String>,
    /// The URL of a `millrace dev` on this machine, instead of --server.
    #[arg(long, alias = "endpoint-url", value_name = "URL", conflicts_with = "server")]
    #[arg(global = true, help_heading = "Connection")]
    endpoint: Option<String>,
    #[command(flatten)]
    pub(crate) proof: OperatorTls,
}

impl OperatorFlags {
    /// An environment with the operator's certificate, and the address of a peer listener.
    pub(crate) async fn locate(&self, env: &Env) -> anyhow::Result<(Env, String)> {
        let found = match (&self.endpoint, self.named_server()) {
            (Some(url), _) => {
                let dev = DevDescription::fetch(env, url, TIMEOUT).await;
                let dev = dev.map_err(|error| anyhow!("{error:#}; for servers, use --server"))?;
                Some(self.running_node(env, url, &dev).await?)
            }
            (None, Some(server)) => return Ok((self.proof.with_certificate(env)?, server)),
            (None, None) => match dev_of_variable(env, DEFAULT_SERVER, TIMEOUT).await? {
                Some((url, dev)) => Some(self.running_node(env, &url, &dev).await?),
                None => self.node_of_default_dev(env).await,
            },
        };
        found.map_or_else(|| Ok((self.proof.with_certificate(env)?, DEFAULT_SERVER.to_owned())), Ok)
    }

    /// The flags override the variable.
    pub(crate) fn named_server(&self) -> Option<String> {
        self.server.clone().or(variable("MILLRACE_SERVER")).filter(|_| self.endpoint.is_none())
    }

    /// The default address is that of this `dev`'s first node, which may be stopped.
    async fn node_of_default_dev(&self, env: &Env) -> Option<(Env, String)> {
        let dev = DevDescription::fetch(env, DEFAULT_ENDPOINT, DEFAULT_ENDPOINT_TIMEOUT).await;
        self.running_node(env, DEFAULT_ENDPOINT, &dev.ok()?).await.ok()
    }

    /// A `dev` in a container or behind a tunnel names ports that another cluster may have here.
    /// So the node must have its cluster id.
    async fn running_node(
        &self,
        env: &Env,
        url: &str,
        dev: &DevDescription,
    ) -> anyhow::Result<(Env, String)> {
        anyhow::ensure!(!dev.cluster.is_empty(), "the `dev` at {url} is starting");
        let tls_dir = dev.tls_dir.clone().or(self.proof.tls_dir.clone());
        let elsewhere = || {
            format!("cannot reach the nodes of the `dev` at {url}; run this command where it runs")
        };
        let proof = OperatorTls { tls_dir: tls_dir.filter(|_| dev.is_enforcing) };
        let env = proof.with_certificate(env).with_context(elsewhere)?;
        let mut error = anyhow!("no node runs");
        for (peer, admin) in dev.ports.iter().take(3) {
            error = match fetch_node(&env, &format!("127.0.0.1:{admin}")).await {
                Ok(node) if node.cluster == dev.cluster => {
                    return Ok((env, format!("127.0.0.1:{peer}")));
                }
                Ok(_) => anyhow!("another cluster has the port {admin} on this machine"),
                Err(error) => error,
            };
        }
        Err(error.context(elsewhere()))
    }
}

/// The `dev` at AWS_ENDPOINT_URL, with its URL. Without one, the command calls `default`.
///
/// # Errors
/// If the variable may name a stopped `dev`. Then `default` would be another cluster.
pub(crate) async fn dev_of_variable(
    env: &Env,
    default: &str,
    limit: Duration,
) -> anyhow::Result<Option<(String, DevDescription)>> {
    // `status --wait` asks again and again.
    static IGNORED: Once = Once::new();
    static FOLLOWED: Once = Once::new();
    let Some(url) = variable("AWS_ENDPOINT_URL") else { return Ok(None) };
    let dev = match DevDescription::fetch(env, &url, limit).await {
        Ok(dev) => dev,
        Err(error) if !error.is::<NotDev>() && is_other_local_port(&url) => {
            let advice = format!("unset it to call {default}");
            return Err(error.context(format!("AWS_ENDPOINT_URL does not answer; {advice}")));
        }
        Err(error) => {
            IGNORED.call_once(|| {
                eprintln!("note: calling {default}, not AWS_ENDPOINT_URL: {error:#}");
            });
            return Ok(None);
        }
    };
    let has_default = dev.ports.iter().any(|(_, admin)| *admin == DEFAULT_ADMIN_PORT);
    if !has_default && env.net.connect(&format!("127.0.0.1:{DEFAULT_ADMIN_PORT}")).await.is_ok() {
        FOLLOWED.call_once(|| {
            eprintln!("note: calling the `dev` at AWS_ENDPOINT_URL, {url}, not {default}");
        });
    }
    Ok(Some((url, dev)))
}

/// Whether a URL is on this machine, and not on the port that goes with the default addresses.
fn is_other_local_port(url: &str) -> bool {
    url.parse::<Uri>().is_ok_and(|url| {
        let host = url.host().unwrap_or_default().trim_matches(['[', ']']);
        let is_local = host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
        is_local && url.port_u16() != Some(DEFAULT_API_PORT)
    })
}
