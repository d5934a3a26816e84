//! The configuration of SNS.

mod gateways;
mod signatures;

pub use gateways::{GatewayConfig, SmtpConfig};
pub use node_rsa::TextDigest;
pub use signatures::{NewSigningKey, SignatureConfig, SigningBackend, SigningKey};

/// Delivery settings for topics.
#[derive(Clone, Debug, Default)]
pub struct SnsConfig {
    /// Whether topics also deliver to HTTP endpoints with private addresses.
    pub private_endpoints: bool,
    /// How notifications are signed.
    pub signatures: SignatureConfig,
    /// External gateways: email, SMS, push and Lambda.
    pub gateways: GatewayConfig,
}
