//! Sessions of the applications' roles.

use std::collections::BTreeMap;
use std::time::Duration;

use api_analytics::runner::ApplicationCredentials;
use node_core::access::Requester;
use node_core::service::Backend;
use parking_lot::Mutex;

use crate::PRINCIPAL;
use crate::record::ApplicationRecord;

/// The condition key that ties a session to its application.
pub(super) const APPLICATION_ID: &str = "kinesisanalytics:SourceApplicationId";
const LIFETIME_MS: u64 = 3_600_000;

/// By the ids of the application and of the role, because sessions end with their role.
#[derive(Default)]
pub(super) struct RoleSessions(Mutex<BTreeMap<(String, String), ApplicationCredentials>>);

impl RoleSessions {
    /// The same credentials until they are half spent. `None` while the role cannot be assumed.
    pub(super) fn get_or_assume(
        &self,
        backend: &Backend,
        application: &ApplicationRecord,
        now_ms: u64,
    ) -> Option<ApplicationCredentials> {
        let role_arn = &application.running_version().role;
        let role_id = assume(backend, application, role_arn)?.identity.principal.user_id();
        let (mut all, key) = (self.0.lock(), (application.id.clone(), role_id));
        if let Some(known) = all.get(&key).filter(|known| is_fresh(known, now_ms)) {
            return Some(known.clone());
        }
        let session = node_identity::ServiceSession {
            account: &application.key.account,
            role_arn,
            name: &String::from_iter(application.key.name.chars().take(64)),
            keys: vec![(APPLICATION_ID.to_owned(), application.id.clone())],
            lifetime: Duration::from_millis(LIFETIME_MS),
        };
        let (node_identity::IssuedCredentials { access_key_id, secret, token }, _) =
            session.issue(backend)?;
        let credentials = ApplicationCredentials {
            access_key_id,
            secret,
            token,
            expires_ms: now_ms + LIFETIME_MS,
        };
        all.insert(key, credentials.clone());
        Some(credentials)
    }

    pub(super) fn expire(&self, now_ms: u64) {
        self.0.lock().retain(|_, credentials| is_fresh(credentials, now_ms));
    }
}

/// `None` if access is enforced, and the role is missing or does not trust the service.
pub(crate) fn assume(
    backend: &Backend,
    application: &ApplicationRecord,
    role: &str,
) -> Option<Requester> {
    let arn = application.arn();
    node_identity::service_session(&backend.access, &backend.catalog, PRINCIPAL, &arn, role)
}

fn is_fresh(credentials: &ApplicationCredentials, now_ms: u64) -> bool {
    now_ms + LIFETIME_MS / 2 < credentials.expires_ms
}
