//! The settings that `server` and `dev` share. Each is declared once, as a field with its default.

use std::path::PathBuf;

use api_wire::endpoint::EndpointUrl;
use clap::{ArgAction, Args};
use node_admin::AdminConfig;
use node_core::config::errors::ConfigErrors;
use node_core::config::{ApiTls, ClientLimits, HttpOptions};
use node_sns::config::{SignatureConfig, SnsConfig};
use node_sts::{PrivateIssuer, StsConfig};
use raft::env::encryption::MasterKeys;

use crate::ServicesConfig;

pub(crate) mod access;
pub(crate) mod api_tls;
mod cloudwatch;
pub(crate) mod ffmpeg;
mod firehose;
mod gateways;
pub(crate) mod help;
mod lambda;
mod oidc;
mod quotas;
mod s3;
mod scaling;
mod sso;
mod timing;

#[derive(Args, Debug)]
#[group(skip)]
pub(crate) struct SharedSettings {
    /// Prefix of queue URLs and of links in SNS messages, such as `https://queues.example.com`.
    ///
    /// Without it, queue URLs have the address that the client used.
    #[arg(long, env = "MILLRACE_PUBLIC_URL", value_name = "URL", help_heading = "Network")]
    public_url: Option<String>,
    /// Comma-separated origins of web pages that may use the API, such as
    /// `https://app.example.com`, or `*` for all.
    ///
    /// With `--auth enforce`, `auto` allows all. Otherwise pages on localhost are always allowed,
    /// and `auto` allows no others. An allowed page can then do everything.
    #[arg(long, env = "MILLRACE_CORS_ORIGINS", value_name = "ORIGIN")]
    #[arg(value_delimiter = ',', default_value = "auto", help_heading = "Network")]
    cors_origins: Vec<String>,
    /// Directory with the HTTPS certificate of the AWS API [default: a self-signed certificate].
    ///
    /// It holds tls.crt and tls.key. Changed files are reloaded automatically.
    #[arg(long, env = "MILLRACE_API_TLS_DIR", value_name = "DIR", help_heading = "Security")]
    api_tls_dir: Option<PathBuf>,
    /// File with the master key that encrypts the data directory [default: no encryption].
    ///
    /// The key is 32 bytes in base64. To rotate it, add a new key as the first line and restart.
    #[arg(long, env = "MILLRACE_MASTER_KEY_FILE", value_name = "FILE", help_heading = "Security")]
    master_key_file: Option<PathBuf>,
    /// Do not sign notifications to queues unless the topic sets SignatureVersion. Saves almost a
    /// millisecond of CPU time per message, but some parsers require the signature. Use the same
    /// value on all nodes.
    #[arg(long, env = "MILLRACE_UNSIGNED_QUEUE_NOTIFICATIONS", help_heading = "Topics")]
    unsigned_queue_notifications: bool,
    /// Publish the metrics of queues, topics, streams and Auto Scaling groups to the cluster's
    /// CloudWatch. Use the same value on all nodes.
    #[arg(long, env = "MILLRACE_SERVICE_METRICS", value_name = "BOOL")]
    #[arg(default_value_t = true, action = ArgAction::Set, help_heading = "CloudWatch")]
    service_metrics: bool,
    #[command(flatten)]
    pub(crate) access: access::AccessFlags,
    #[command(flatten)]
    oidc: oidc::OidcFlags,
    #[command(flatten)]
    sso: sso::SsoFlags,
    #[command(flatten)]
    pub(crate) timing: timing::TimingFlags,
    #[command(flatten)]
    s3: s3::S3Flags,
    #[command(flatten)]
    gateways: gateways::GatewayFlags,
    #[command(flatten)]
    cloudwatch: cloudwatch::CloudWatchFlags,
    #[command(flatten)]
    firehose: firehose::FirehoseFlags,
    #[command(flatten)]
    lambda: lambda::LambdaFlags,
    #[command(flatten)]
    scaling: scaling::ScalingFlags,
    #[command(flatten)]
    quotas: quotas::QuotaFlags,
    #[command(flatten)]
    accounts: quotas::AccountFlags,
}

impl SharedSettings {
    /// An empty string means unset.
    pub(crate) fn http(&self, errors: &mut ConfigErrors) -> HttpOptions {
        let public_url = self.public_url.as_ref().filter(|url| !url.is_empty()).and_then(|url| {
            let parsed = EndpointUrl::parse(url);
            errors.ensure(parsed.is_some(), || {
                format!("--public-url must be a URL such as https://queues.example.com, not {url}")
            });
            parsed
        });
        let dir = self.api_tls_dir.clone().filter(|dir| !dir.as_os_str().is_empty());
        HttpOptions {
            public_url,
            origins: self.cors_origins.clone().into(),
            tls: ApiTls { dir, ..ApiTls::default() },
            ..HttpOptions::default()
        }
    }

    /// The error omits the path, because a common mistake is to pass the key itself.
    pub(crate) fn master_keys(&self, errors: &mut ConfigErrors) -> Option<MasterKeys> {
        let keys = MasterKeys::read(self.master_key_file.as_deref()?);
        keys.map_err(|error| errors.add(format!("--master-key-file cannot be used: {error}"))).ok()
    }

    pub(crate) fn limits(&self) -> ClientLimits {
        let (quotas, accounts) = (self.quotas.resolve(), self.accounts.resolve());
        ClientLimits {
            service_metrics: self.service_metrics,
            quotas,
            accounts,
            ..ClientLimits::default()
        }
    }

    /// With `private_endpoints`, services may call private addresses.
    pub(crate) fn services(
        &self,
        private_endpoints: bool,
        errors: &mut ConfigErrors,
    ) -> ServicesConfig {
        let unsigned_for_queues = self.unsigned_queue_notifications;
        let sns = SnsConfig {
            private_endpoints,
            signatures: SignatureConfig { unsigned_for_queues, cryptography: None },
            gateways: self.gateways.clone().checked(errors),
        };
        let sso = self.sso.checked(errors);
        let of_console = sso.as_ref().map(|sso| PrivateIssuer {
            url: sso.issuer.clone(),
            ca_file: None,
            token_file: None,
        });
        // The first entry for a URL counts, so --oidc-ca-file can serve the console's provider too.
        let private_issuers = self.oidc.checked(errors).into_iter().chain(of_console).collect();
        ServicesConfig {
            scaling: self.scaling.checked(errors),
            cloudwatch: self.cloudwatch.metrics(),
            logs: self.cloudwatch.logs(),
            firehose: self.firehose.resolve(&sns),
            lambda: self.lambda.resolve(&sns),
            sns,
            sts: StsConfig { private_endpoints, private_issuers },
            admin: AdminConfig { sso, ..AdminConfig::default() },
            s3: self.s3.checked(errors),
            ..ServicesConfig::default()
        }
    }
}
