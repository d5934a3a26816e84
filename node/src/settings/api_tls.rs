//! The certificate that clients of the AWS API see.

use std::path::Path;
use std::sync::Arc;

use anyhow::Context;
use node_client::ca::self_signed;
use node_core::config::NodeConfig;
use raft::env::Env;
use raft::env::tls::ServerTls;

/// The hosts by which local clients reach a node.
const LOCAL: [&str; 3] = ["localhost", "127.0.0.1", "::1"];

/// Loads the certificate in a directory, and reloads it when its files change.
///
/// # Errors
/// If the certificate is unusable.
pub(crate) fn open(env: &Env, directory: &Path) -> anyhow::Result<Arc<ServerTls>> {
    let tls = ServerTls::open(directory);
    let tls =
        tls.with_context(|| format!("the certificate in {} cannot be used", directory.display()))?;
    let tls = Arc::new(tls);
    tokio::spawn(tls.clone().follow_files(directory.to_owned(), env.io.clone()));
    Ok(tls)
}

/// Generates a certificate for this machine and `host`. Also returns it as PEM.
///
/// # Errors
/// If the host is neither a name nor an address.
pub(crate) fn make(host: Option<&str>) -> anyhow::Result<(Arc<ServerTls>, String)> {
    let host = host.map(|host| host.trim_matches(['[', ']']));
    let host = host.filter(|host| !LOCAL.contains(host));
    let hosts: Vec<String> = LOCAL.into_iter().chain(host).map(str::to_owned).collect();
    let (certificate, key) = self_signed(&hosts)?;
    Ok((Arc::new(ServerTls::new(&certificate, &key)?), certificate))
}

/// Enables TLS for a server, with its configured certificate or a generated one.
///
/// # Errors
/// If the certificate cannot be used.
pub fn secure_clients(env: &Env, config: &mut NodeConfig) -> anyhow::Result<()> {
    let tls = match &config.http.tls.dir {
        Some(directory) => open(env, directory)?,
        None => {
            tracing::info!(
                "using a self-signed certificate for HTTPS, which clients that verify \
                 certificates will reject; set --api-tls-dir to use your own"
            );
            make(Some(&config.advertise))?.0
        }
    };
    config.http.tls.server = Some(tls);
    Ok(())
}
