//! AWS STS: temporary credentials for roles, users and holders of OpenID Connect tokens.

use api_wire::error::ApiError;
use node_core::service::{Backend, Service};

mod callers;
mod permissions;
mod providers;
mod roles;
mod session;

use callers::{get_access_key_info, get_caller_identity, get_federation_token, get_session_token};
use providers::Providers;
pub use providers::{PrivateIssuer, StsConfig};
use roles::{assume_role, assume_role_with_web_identity};

type Context<'a> = node_core::service::Context<'a, Sts>;
type Result<T = ()> = std::result::Result<T, ApiError>;

/// The service.
pub struct Sts {
    providers: Providers,
}

impl Sts {
    /// Creates the service. It contacts a provider only when a token needs it.
    pub fn new(backend: &Backend, config: &StsConfig) -> Sts {
        Sts { providers: Providers::new(backend.env.net.clone(), config.clone()) }
    }
}

impl Service for Sts {
    fn accepts_unsigned(&self, operation: &str) -> bool {
        operation == "AssumeRoleWithWebIdentity"
    }
}

api_sts::with_handlers!(node_core::handlers! {
    Sts serves api_sts;
});
