//! Flags for the console's single sign-on.

use api_wire::arn::Arn;
use api_wire::endpoint::EndpointUrl;
use clap::Args;
use node_admin::SingleSignOn;
use node_core::config::errors::ConfigErrors;

#[derive(Args, Clone, Debug)]
#[group(id = "sso")]
#[command(next_help_heading = "Security")]
pub(super) struct SsoFlags {
    /// URL of the OpenID Connect provider for the console's single sign-on. It may have a private
    /// address. Use the same --sso-* values on all nodes [default: none].
    #[arg(long, env = "MILLRACE_SSO_ISSUER", value_name = "URL")]
    sso_issuer: Option<String>,
    /// Id of the console's public client at --sso-issuer [default: none].
    #[arg(long, env = "MILLRACE_SSO_CLIENT_ID", value_name = "ID")]
    sso_client_id: Option<String>,
    /// Comma-separated ARNs of the roles that the sign-in page offers to anyone. Each role's trust
    /// policy decides who may assume it [default: none].
    #[arg(long, env = "MILLRACE_SSO_ROLES", value_name = "ARN", value_delimiter = ',')]
    sso_roles: Vec<String>,
}

impl SsoFlags {
    /// Validates the flags. An empty string means unset.
    pub(super) fn checked(&self, errors: &mut ConfigErrors) -> Option<SingleSignOn> {
        let issuer = self.sso_issuer.clone().unwrap_or_default();
        let client_id = self.sso_client_id.clone().unwrap_or_default();
        let roles = Vec::from_iter(self.sso_roles.iter().filter(|arn| !arn.is_empty()).cloned());
        let missing = [issuer.is_empty(), client_id.is_empty(), roles.is_empty()];
        if missing.contains(&true) {
            errors.ensure(!missing.contains(&false), || {
                "single sign-on needs all of --sso-issuer, --sso-client-id and --sso-roles".into()
            });
            return None;
        }
        // The host goes into the content security policy, so it must have no special characters.
        errors.ensure(
            issuer.starts_with("https://") && EndpointUrl::parse(&issuer).is_some(),
            || format!("--sso-issuer must be a URL such as https://id.example.com, not {issuer}"),
        );
        for role in &roles {
            let is_role = |arn: Arn<'_>| arn.service == "iam" && arn.resource.starts_with("role/");
            errors.ensure(Arn::parse(role).is_some_and(is_role), || {
                format!("--sso-roles needs ARNs such as arn:aws:iam::ACCOUNT:role/NAME, not {role}")
            });
        }
        Some(SingleSignOn { issuer, client_id, roles })
    }
}
