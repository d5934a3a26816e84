//! Turns access keys and session tokens into identities, and issues session tokens.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_iam::token::{self, SessionSubject, TokenContents, TokenSession};
use api_iam::{StatusType, ids};
use api_policy_engine::{CallerIdentity, CompiledPolicy, ConditionKeys, PolicyKind, Principal};
use api_wire::error::internal_failure;
use api_wire::timestamp::Timestamp;
use api_wire::validation::Enumeration;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use futures::future::BoxFuture;
use node_core::access::{AccessControl, AccessKeyCredentials, AccessMode, CredentialsKind};
use node_core::service::{Backend, ServiceRequest};
use raft::command::catalog::CatalogOp;
use raft::machine::catalog::Catalog;
use raft::types::Millis;
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};

use crate::Result;
use crate::change::{IdentityChange, plan};
use crate::directory::AccountDirectory;
use crate::entity::{
    ACCOUNT, ATTACHED, BOUNDARY, CLUSTER_ACCOUNT, DEFAULT_VERSION, EntityKind, INLINE, IamEntity,
    SECRET, STATUS, USER, VERSIONS,
};

/// The name of the record with the cluster's secret for tokens.
const TOKEN_KEY: &str = "sessions";
/// Replaces a managed policy that is missing, because it may have had a Deny.
const DENY_ALL: &str = r#"{"Statement":{"Effect":"Deny","Action":"*","Resource":"*"}}"#;

/// The credentials of a new session.
pub struct IssuedCredentials {
    /// The access key id.
    pub access_key_id: String,
    /// The secret access key.
    pub secret: String,
    /// The session token.
    pub token: String,
}

/// Issues credentials for a session that the caller has authorized. Only a cluster's first session
/// writes to the catalog: it creates the secret for tokens.
///
/// # Errors
/// If that write fails, or [`TokenSession::packed_percent`] is above 100.
pub fn issue<'a>(
    request: &'a ServiceRequest<'a>,
    session: TokenSession,
) -> BoxFuture<'a, Result<IssuedCredentials>> {
    Box::pin(async move {
        let catalog = &request.backend.catalog;
        let mut root_id =
            catalog.read(|catalog| AccountDirectory::new(catalog, &session.account).root_id());
        if session.subject == SessionSubject::Root && session.account == CLUSTER_ACCOUNT {
            let configured = request.backend.access.root_fingerprints();
            let used = request.call.caller.access_key.as_ref().and_then(|id| configured.get(id));
            root_id = used.map(|key| STANDARD.encode(key)).unwrap_or_default();
        }
        prepare_sessions(request).await?;
        let key = token_key(request.backend).ok_or_else(internal_failure)?;
        seal(request.backend, &key, session, root_id)
    })
}

/// Creates the secret for tokens if it is missing, so that workers can issue credentials.
///
/// # Errors
/// If the catalog cannot be written.
pub async fn prepare_sessions(request: &ServiceRequest<'_>) -> Result {
    if token_key(request.backend).is_some() {
        return Ok(());
    }
    // The call keeps its idempotency key for a change of its own.
    let create = || {
        let transaction = plan(request, &create_token_key)?;
        Ok((!transaction.puts.is_empty()).then(|| CatalogOp::Transaction(Box::new(transaction))))
    };
    request.update_catalog_idempotently(&create).await.map(drop)
}

/// A key that all nodes derive from the secret for tokens, after [`prepare_sessions`]. Keys for
/// different purposes are independent.
pub fn signing_key(backend: &Backend, purpose: &str) -> Option<hmac::Key> {
    let key = |secret: &[u8]| hmac::Key::new(hmac::HMAC_SHA256, secret);
    let root = key(token_key(backend)?.get(SECRET)?.as_bytes());
    Some(key(hmac::sign(&root, purpose.as_bytes()).as_ref()))
}

pub(crate) fn token_key(backend: &Backend) -> Option<IamEntity<'static>> {
    backend.catalog.read(|catalog| {
        AccountDirectory::new(catalog, "")
            .find(EntityKind::TokenKey, TOKEN_KEY)
            .map(IamEntity::into_owned)
    })
}

pub(crate) fn seal(
    backend: &Backend,
    key: &IamEntity<'_>,
    session: TokenSession,
    root_id: String,
) -> Result<IssuedCredentials> {
    let random = backend.env.random.next_u64();
    let access_key_id = ids::access_key_id(ids::TEMPORARY, &session.account, random);
    let contents = TokenContents { secret: new_secret()?, root_id, session };
    let key = key.get(SECRET).ok_or_else(internal_failure)?;
    let token = contents.seal(key.as_bytes(), &access_key_id, secure_random()?);
    Ok(IssuedCredentials {
        access_key_id,
        secret: contents.secret,
        token: token.ok_or_else(internal_failure)?,
    })
}

fn create_token_key(change: &IdentityChange<'_>) -> Result {
    if change.find(EntityKind::TokenKey, TOKEN_KEY).is_none() {
        let mut key = change.create(EntityKind::TokenKey, None, TOKEN_KEY)?;
        key.set(SECRET, &STANDARD.encode(secure_random::<32>()?));
        change.put(key);
    }
    Ok(())
}

/// A secret access key of 40 characters.
pub fn new_secret() -> Result<String> {
    Ok(STANDARD.encode(secure_random::<30>()?))
}

/// No decision and no length depends on these bytes, so simulations still repeat.
fn secure_random<const BYTES: usize>() -> Result<[u8; BYTES]> {
    let mut bytes = [0; BYTES];
    SystemRandom::new().fill(&mut bytes).map_err(|_| internal_failure())?;
    Ok(bytes)
}

pub fn of_access_key(catalog: &Catalog, access_key_id: &str) -> Option<AccessKeyCredentials> {
    let directory = AccountDirectory::new(catalog, "");
    let key = directory.find(EntityKind::AccessKey, access_key_id);
    let key = key.filter(|key| key.text(STATUS) == StatusType::Active.name())?;
    let directory = directory.of_account(key.get(ACCOUNT)?);
    let identity = match key.get(USER) {
        Some(name) => directory.identity(&directory.find(EntityKind::User, name)?, ""),
        None => directory.root(),
    };
    Some(AccessKeyCredentials {
        secret: key.get(SECRET)?.to_owned(),
        identity: Arc::new(identity),
        kind: CredentialsKind::LongTerm,
        expires: None,
        reads: directory.take_reads(),
    })
}

pub fn of_session(
    access: &AccessControl,
    catalog: &Catalog,
    access_key_id: &str,
    token: &str,
) -> Option<AccessKeyCredentials> {
    let directory = AccountDirectory::new(catalog, "");
    let key = directory.find(EntityKind::TokenKey, TOKEN_KEY)?;
    let contents = token::open(key.get(SECRET)?.as_bytes(), access_key_id, token)?;
    let session = &contents.session;
    let directory = directory.of_account(&session.account);
    let same = |kind, name, id: &str| directory.find(kind, name).filter(|found| found.id() == id);
    let entity = match &session.subject {
        SessionSubject::Root if is_current_root(access, &directory, &contents.root_id) => None,
        SessionSubject::Root => return None,
        SessionSubject::User { name, id } => Some(same(EntityKind::User, name, id)?),
        SessionSubject::Role { name, id } => Some(same(EntityKind::Role, name, id)?),
    };
    let mut identity = match &entity {
        Some(entity) => directory.identity(entity, session.name.as_deref().unwrap_or_default()),
        None => directory.root(),
    };
    let kind = match (&session.subject, &session.name) {
        (SessionSubject::Role { .. }, _) => CredentialsKind::AssumedRole,
        (_, None) => CredentialsKind::SessionToken,
        (_, Some(name)) => {
            identity.principal = Principal::FederatedUser {
                account: session.account.clone(),
                arn: format!("arn:aws:sts::{}:federated-user/{name}", session.account),
                name: name.clone(),
                issuer_arn: identity.principal.arn().to_owned(),
                issuer_id: identity.principal.user_id(),
            };
            CredentialsKind::FederationToken
        }
    };
    let inline = session.policy.iter().map(|json| compile("session policy", json));
    let managed = session.policy_arns.iter().map(|arn| directory.required(arn));
    let policies = Vec::from_iter(inline.chain(managed));
    // A federated user without session policies has no permissions.
    let is_limited = !policies.is_empty() || matches!(kind, CredentialsKind::FederationToken);
    identity.session_policies = is_limited.then_some(policies);
    identity.keys = principal_tags(entity.iter().flat_map(IamEntity::tags).chain(&session.tags));
    let issued = Timestamp::from_millis(session.issued_ms)?;
    identity.keys.add("aws:TokenIssueTime", issued.to_string());
    // Policies that demand MFA deny on this value, which AWS sets for all sessions without MFA.
    identity.keys.add("aws:MultiFactorAuthPresent", "false");
    for (name, value) in &session.keys {
        identity.keys.add(name.clone(), value);
    }
    Some(AccessKeyCredentials {
        secret: contents.secret.clone(),
        identity: Arc::new(identity),
        kind,
        expires: Some(Millis(session.expires_ms)),
        reads: directory.take_reads(),
    })
}

/// Whether a root user's session still stands. One of the cluster's root ends with the configured
/// key that asked for it. If no such key asked, it never counts in enforce mode.
fn is_current_root(
    access: &AccessControl,
    directory: &AccountDirectory<'_>,
    root_id: &str,
) -> bool {
    match (directory.account, root_id) {
        (CLUSTER_ACCOUNT, "") => access.mode() != AccessMode::Enforce,
        (CLUSTER_ACCOUNT, _) => {
            access.root_fingerprints().values().any(|key| STANDARD.encode(key) == root_id)
        }
        _ => directory.root_id() == root_id,
    }
}

impl AccountDirectory<'_> {
    /// A user, a group or a role with all its policies. Only roles use `session_name`. A group
    /// counts as a user, for simulations of its policies.
    pub fn identity(&self, entity: &IamEntity<'_>, session_name: &str) -> CallerIdentity {
        let [account, arn, id, name] =
            [self.account, entity.arn(), entity.id(), entity.name()].map(str::to_owned);
        let mut identity = CallerIdentity::new(if entity.is(EntityKind::Role) {
            Principal::RoleSession {
                arn: format!("arn:aws:sts::{account}:assumed-role/{name}/{session_name}"),
                account,
                role_arn: arn,
                role_id: id,
                session_name: session_name.to_owned(),
            }
        } else {
            Principal::User { account, arn, id, name }
        });
        for holder in [entity].into_iter().chain(&self.groups_of(entity)) {
            // Simulations show these names, such as `user_ann_rights`.
            let kind = holder.arn().split([':', '/']).nth(5).unwrap_or_default();
            let inline = holder
                .entries(INLINE)
                .map(|(name, json)| compile(&format!("{kind}_{}_{name}", holder.name()), json));
            let attached = holder.keys(ATTACHED).map(|arn| self.required(arn));
            identity.policies.extend(inline.chain(attached));
        }
        identity.boundary = entity.get(BOUNDARY).map(|arn| self.required(arn));
        identity.keys = principal_tags(entity.tags().iter());
        identity
    }

    /// The default version of one of the account's managed policies, or of one of AWS's.
    fn managed_policy(&self, arn: &str) -> Option<Arc<CompiledPolicy>> {
        let policy = self.by_arn(EntityKind::Policy, arn)?;
        Some(compile(arn, policy.entry(VERSIONS, policy.text(DEFAULT_VERSION))?))
    }

    fn required(&self, arn: &str) -> Arc<CompiledPolicy> {
        self.managed_policy(arn).unwrap_or_else(|| compile(arn, DENY_ALL))
    }

    pub fn root(&self) -> CallerIdentity {
        CallerIdentity::new(Principal::Root {
            account: self.account.to_owned(),
            arn: format!("arn:aws:iam::{}:root", self.account),
        })
    }

    fn root_id(&self) -> String {
        let account = self.find(EntityKind::Account, self.account);
        account.map(|account| account.id().to_owned()).unwrap_or_default()
    }
}

fn compile(name: &str, json: &str) -> Arc<CompiledPolicy> {
    Arc::new(CompiledPolicy::stored(name, json, PolicyKind::Identity))
}

/// A later tag replaces an earlier one whose key differs at most in case.
fn principal_tags<'a>(tags: impl Iterator<Item = (&'a String, &'a String)>) -> ConditionKeys {
    let mut distinct = BTreeMap::new();
    distinct.extend(tags.map(|(key, value)| (key.to_lowercase(), (key, value))));
    let add =
        |keys: ConditionKeys, (key, value)| keys.with(format!("aws:PrincipalTag/{key}"), value);
    distinct.into_values().fold(ConditionKeys::default(), add)
}
