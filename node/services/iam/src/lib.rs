//! AWS IAM: accounts, users, groups, roles, their policies and their credentials.
//!
//! `operations` lists the handlers. [`node_identity`] has the records that they read and write.

use std::sync::Arc;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::access::{AccessKeyCredentials, PolicyTarget};
use node_core::service::{Backend, Service};
use node_identity::{AccountDirectory, EntityKind, credentials};

mod access_keys;
mod accounts;
mod attachments;
mod identities;
mod operations;
mod permissions;
mod policies;
mod providers;
mod replies;
mod retire;
mod simulate;
mod tags;

type Context<'a> = node_core::service::HandlerContext<'a, IamService>;
type Result<T = ()> = std::result::Result<T, ApiError>;

/// The service.
pub struct IamService;

impl Service for IamService {
    fn manages_accounts(&self) -> bool {
        true
    }

    fn credentials(
        &self,
        backend: &Backend,
        access_key_id: &str,
        token: Option<&str>,
    ) -> Option<AccessKeyCredentials> {
        backend.catalog.read(|catalog| match token {
            Some(token) => credentials::of_session(&backend.access, catalog, access_key_id, token),
            None => credentials::of_access_key(catalog, access_key_id),
        })
    }

    fn target(&self, backend: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        let kind = EntityKind::of_resource(arn.resource).filter(|_| arn.service == "iam")?;
        backend.catalog.read(|catalog| {
            let entity =
                AccountDirectory::new(catalog, arn.account).by_arn(kind, &arn.to_string())?;
            Some(Arc::new(entity.target()))
        })
    }
}
