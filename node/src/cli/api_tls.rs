//! The certificate that clients of the AWS API see.

use std::path::Path;
use std::sync::Arc;

use anyhow::Context;
use node_cli::certs::self_signed;
use node_core::config::Config;
use raft::env::Env;
use raft::env::tls::ServerTls;

/// At these hosts clients reach a node on their own machine.
const LOCAL: [&str; 3] = ["localhost", "127.0.0.1", "::1"];

/// Uses the certificate in a directory, and follows its files.
///
/// # Errors
/// If it cannot be used.
pub(super) fn open(env: &Env, directory: &Path) -> anyhow::Result<Arc<ServerTls>> {
    let tls = ServerTls::open(directory);
    let tls =
        tls.with_context(|| format!("the certificate in {} cannot be used", directory.display()))?;
    let tls = Arc::new(tls);
    tokio::spawn(tls.clone().follow_files(directory.to_owned(), env.io.clone()));
    Ok(tls)
}

/// Makes a certificate for this machine and this host. Gives it as PEM, too.
///
/// # Errors
/// If the host is no name or address.
pub(super) fn make(host: Option<&str>) -> anyhow::Result<(Arc<ServerTls>, String)> {
    let host = host.map(|host| host.trim_matches(['[', ']']));
    let host = host.filter(|host| !LOCAL.contains(host));
    let hosts: Vec<String> = LOCAL.into_iter().chain(host).map(str::to_owned).collect();
    let (certificate, key) = self_signed(&hosts)?;
    Ok((Arc::new(ServerTls::new(&certificate, &key)?), certificate))
}

/// Has a server answer over TLS: by its certificate, or else by one that it makes.
///
/// # Errors
/// If the certificate cannot be used.
pub fn secure_clients(env: &Env, config: &mut Config) -> anyhow::Result<()> {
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
