//! AWS STS: temporary credentials for roles, users and holders of OpenID Connect tokens.

use api_wire::error::ApiError;
use node_core::service::{Backend, Service};

mod callers;
mod permissions;
mod providers;
mod roles;
mod session;

use callers::{get_access_key_info, get_caller_identity, get_federation_token, get_session_token};
use providers::OidcProviders;
pub use providers::{PrivateIssuer, StsConfig};
use roles::{assume_role, assume_role_with_web_identity};

type Context<'a> = node_core::service::HandlerContext<'a, StsService>;
type Result<T = ()> = std::result::Result<T, ApiError>;

/// The service.
pub struct StsService {
    providers: OidcProviders,
}

impl StsService {
    /// Creates the service. It contacts a provider only when a token needs it.
    pub fn new(backend: &Backend, config: &StsConfig) -> StsService {
        StsService { providers: OidcProviders::new(backend.env.net.clone(), config.clone()) }
    }
}

impl Service for StsService {
    fn accepts_unsigned(&self, operation: &str) -> bool {
        operation == "AssumeRoleWithWebIdentity"
    }
}

api_sts::with_handlers!(node_core::handlers! {
    StsService serves api_sts;
});
