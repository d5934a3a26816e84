//! How a node authenticates to its peers.

use std::sync::Arc;

use anyhow::Context;
use node_core::config::errors::ConfigErrors;
use node_core::config::{Config, PeerSecurity};
use raft::env::Env;
use raft::env::tls::{SecureNet, Side};

use super::Server;

/// Resolves peer security. Running an unauthenticated cluster requires an explicit opt-in.
pub(super) fn peer_security(given: &Server, wrong: &mut ConfigErrors) -> PeerSecurity {
    let tls_dir = given.peer_tls_dir.clone().filter(|dir| !dir.as_os_str().is_empty());
    let insecure = given.insecure_peers.unwrap_or(false);
    wrong.ensure(tls_dir.is_some() || insecure, || {
        "--peer-tls-dir is missing; create certificates with `millrace certs`. To run without \
         TLS, use --insecure-peers. Anyone who can connect to --peer-listen can then read and \
         change everything"
            .to_owned()
    });
    PeerSecurity { tls_dir, insecure, open_metrics: given.open_metrics.unwrap_or(false) }
}

/// Loads the node's certificates, and reloads them when their files change.
///
/// # Errors
/// If the certificates cannot be used.
pub fn secure(env: &mut Env, config: &Config) -> anyhow::Result<()> {
    let PeerSecurity { tls_dir, insecure, .. } = &config.peer_security;
    if *insecure {
        tracing::warn!(
            listen = config.peer_listen,
            "TLS between nodes is not required: anyone who can connect to this address can read and \
             change everything"
        );
    }
    let Some(directory) = tls_dir else {
        return Ok(());
    };
    let side = Side::Node { host: config.advertise.clone(), or_plain: *insecure };
    let net = SecureNet::open(env.net.clone(), directory.clone(), side)
        .with_context(|| format!("the certificates in {} cannot be used", directory.display()))?;
    let net = Arc::new(net);
    tokio::spawn(net.clone().follow_files(env.io.clone()));
    env.net = net;
    Ok(())
}
