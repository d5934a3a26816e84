//! Authenticates a command to nodes with an operator's certificate.

use std::path::PathBuf;
use std::sync::Arc;

use anyhow::Context;
use clap::Args;
use raft::env::Env;
use raft::env::tls::{SecureNet, TlsSide};

/// The flag for an operator's certificate.
#[derive(Args, Clone, Debug, Default)]
pub struct OperatorTls {
    /// Directory with an operator certificate (ca.crt, tls.crt and tls.key), as created by
    /// `millrace certs operator ROLE`. Not needed if the nodes do not require TLS.
    #[arg(long, env = "MILLRACE_TLS_DIR", global = true, help_heading = "Connection")]
    pub tls_dir: Option<PathBuf>,
}

impl OperatorTls {
    /// Returns an environment that presents the certificate to nodes.
    ///
    /// # Errors
    /// If a directory is given and its certificate is unusable.
    pub(crate) fn with_certificate(&self, env: &Env) -> anyhow::Result<Env> {
        let directory = self.tls_dir.as_ref().filter(|directory| !directory.as_os_str().is_empty());
        let Some(directory) = directory else {
            return Ok(env.clone());
        };
        let net = SecureNet::open(env.net.clone(), directory.clone(), TlsSide::Operator)
            .with_context(|| {
                format!("the certificate in {} cannot be used", directory.display())
            })?;
        Ok(Env { net: Arc::new(net), ..env.clone() })
    }
}
