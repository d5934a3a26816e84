//! Flags for a private OpenID Connect provider.

use std::path::PathBuf;

use clap::Args;
use node_core::config::errors::ConfigErrors;
use node_sts::PrivateIssuer;

#[derive(Args, Clone, Debug)]
#[group(id = "oidc")]
#[command(next_help_heading = "Security")]
pub(super) struct OidcFlags {
    /// URL of an OpenID Connect provider that may have a private address, such as the Kubernetes
    /// API server. Accounts must still register it in IAM [default: none].
    #[arg(long = "oidc-issuer", env = "MILLRACE_OIDC_ISSUER", value_name = "URL")]
    issuer: Option<String>,
    /// PEM file with the CAs of --oidc-issuer [default: the machine's CAs].
    #[arg(long = "oidc-ca-file", env = "MILLRACE_OIDC_CA_FILE", value_name = "FILE")]
    ca_file: Option<PathBuf>,
    /// File with a bearer token for fetching the keys of --oidc-issuer. Needs --oidc-ca-file
    /// [default: none].
    #[arg(long = "oidc-token-file", env = "MILLRACE_OIDC_TOKEN_FILE", value_name = "FILE")]
    token_file: Option<PathBuf>,
}

impl OidcFlags {
    /// Validates the flags.
    pub(super) fn checked(&self, errors: &mut ConfigErrors) -> Option<PrivateIssuer> {
        let OidcFlags { issuer, ca_file, token_file } = self.clone();
        // The token goes wherever the discovery document points, so its CA must be a chosen one.
        if token_file.is_some() && ca_file.is_none() {
            errors.add("--oidc-token-file needs --oidc-ca-file");
        }
        for (flag, path) in [("--oidc-ca-file", &ca_file), ("--oidc-token-file", &token_file)] {
            let Some(path) = path else { continue };
            errors.ensure(issuer.is_some(), || format!("{flag} needs --oidc-issuer"));
            errors.ensure(path.is_file(), || format!("{flag} {} is not a file", path.display()));
        }
        let url = issuer.filter(|url| !url.is_empty())?;
        errors.ensure(url.starts_with("https://"), || {
            format!("--oidc-issuer must start with https://, not {url}")
        });
        Some(PrivateIssuer { url, ca_file, token_file })
    }
}
