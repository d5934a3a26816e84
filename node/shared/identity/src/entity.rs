//! The layout of IAM's records in the catalog. The names of all attributes are on disk.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

use api_iam::errors::IamQuota;
use api_policy_engine::{CompiledPolicy, PolicyKind};
use api_wire::timestamp::Timestamp;
use node_core::access::PolicyTarget;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};

pub use raft::command::catalog::CLUSTER_ACCOUNT;

/// An attribute with one value.
#[derive(Clone, Copy)]
pub struct EntityField(pub &'static str);

/// The name as it was given. Most keys have it in lower case.
const NAME: EntityField = EntityField("Name");
const PATH: EntityField = EntityField("Path");
pub(crate) const ARN: EntityField = EntityField("Arn");
pub const ID: EntityField = EntityField("Id");
pub const DESCRIPTION: EntityField = EntityField("Description");
/// The ARN of a user's or role's permissions boundary.
pub const BOUNDARY: EntityField = EntityField("Boundary");
/// A role's trust policy. Other services keep their resource policies under the same name.
pub const POLICY: EntityField = EntityField("Policy");
pub const SESSION_SECONDS: EntityField = EntityField("MaxSessionDuration");
/// It is only shown, because nobody signs in with a role.
pub const SIGN_IN_SECONDS: EntityField = EntityField("MaxSigninSessionDuration");
pub const DEFAULT_VERSION: EntityField = EntityField("DefaultVersion");
/// The number of a managed policy's last version, even if that was deleted.
pub const LAST_VERSION: EntityField = EntityField("LastVersion");
/// The name of an instance profile's role.
pub const ROLE: EntityField = EntityField("Role");
/// A provider's thumbprints in their given order, separated by spaces.
pub const THUMBPRINTS: EntityField = EntityField("Thumbprints");
pub const ALIAS: EntityField = EntityField("Alias");
/// The account of an access key.
pub const ACCOUNT: EntityField = EntityField("Account");
/// The name of an access key's user. A root user's key has none.
pub const USER: EntityField = EntityField("User");
pub const STATUS: EntityField = EntityField("Status");
pub const SECRET: EntityField = EntityField("Secret");

/// A map inside a record: the attributes whose names have this prefix.
#[derive(Clone, Copy)]
pub struct EntityMap(&'static str);

/// Inline policies by name.
pub const INLINE: EntityMap = EntityMap("Inline/");
/// A managed policy's documents by version id.
pub const VERSIONS: EntityMap = EntityMap("Version/");
/// Their creation times in milliseconds.
pub const VERSION_TIMES: EntityMap = EntityMap("VersionTime/");
/// The ARNs of attached policies. This map and the next ones have empty values.
pub const ATTACHED: EntityMap = EntityMap("Attached/");
/// The ids of a user's groups, so that renaming a group changes no user.
pub const GROUPS: EntityMap = EntityMap("Group/");
/// The access key ids of a user, or of an account's root user.
pub const KEYS: EntityMap = EntityMap("Key/");
pub const CLIENT_IDS: EntityMap = EntityMap("ClientId/");

/// The kinds of entities.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntityKind {
    /// A user.
    User,
    /// A group of users.
    Group,
    /// A role.
    Role,
    /// A managed policy.
    Policy,
    /// An instance profile.
    Profile,
    /// An OpenID Connect provider. Its name is its URL without `https://`.
    Provider,
    /// An account. Its name is its id.
    Account,
    /// An access key. Its name is its id.
    AccessKey,
    /// The secret for session tokens.
    TokenKey,
}

impl EntityKind {
    /// Its type in the catalog, its word in ARNs and messages, and the prefix of its unique ids.
    fn row(self) -> (ResourceType, &'static str, &'static str) {
        match self {
            EntityKind::User => (ResourceType::User, "user", "AIDA"),
            EntityKind::Group => (ResourceType::UserGroup, "group", "AGPA"),
            EntityKind::Role => (ResourceType::Role, "role", "AROA"),
            EntityKind::Policy => (ResourceType::ManagedPolicy, "policy", "ANPA"),
            EntityKind::Profile => (ResourceType::InstanceProfile, "instance-profile", "AIPA"),
            EntityKind::Provider => (ResourceType::OidcProvider, "oidc-provider", ""),
            EntityKind::Account => (ResourceType::Account, "account", ""),
            EntityKind::AccessKey => (ResourceType::AccessKey, "access-key", ""),
            EntityKind::TokenKey => (ResourceType::TokenKey, "token-key", ""),
        }
    }

    pub fn noun(self) -> &'static str {
        self.row().1
    }

    pub(crate) fn id_prefix(self) -> &'static str {
        self.row().2
    }

    /// The kind that the last part of an ARN names.
    pub fn of_resource(resource: &str) -> Option<EntityKind> {
        use EntityKind::{Group, Policy, Profile, Provider, Role, User};
        let (noun, _) = resource.split_once('/')?;
        let kinds = [User, Group, Role, Policy, Profile, Provider];
        kinds.into_iter().find(|kind| kind.noun() == noun)
    }

    /// How many there may be. Access keys are counted for each owner instead.
    pub(crate) fn quota(self) -> Option<IamQuota> {
        Some(match self {
            EntityKind::User => IamQuota("UsersPerAccount", 5_000),
            EntityKind::Group => IamQuota("GroupsPerAccount", 300),
            EntityKind::Role => IamQuota("RolesPerAccount", 1_000),
            EntityKind::Policy => IamQuota("PoliciesPerAccount", 1_500),
            EntityKind::Profile => IamQuota("InstanceProfilesPerAccount", 1_000),
            EntityKind::Provider => IamQuota("OpenIdConnectProvidersPerAccount", 100),
            EntityKind::Account => IamQuota("AccountsPerCluster", 10_000),
            EntityKind::AccessKey | EntityKind::TokenKey => return None,
        })
    }

    /// An entity's key in the catalog. IAM has no regions.
    pub fn key(self, account: &str, name: &str) -> ResourceKey {
        let (account, name) = match self {
            EntityKind::Account | EntityKind::AccessKey | EntityKind::TokenKey => {
                ("", name.to_owned())
            }
            EntityKind::Provider => (account, name.to_owned()),
            _ => (account, name.to_ascii_lowercase()),
        };
        ResourceKey {
            resource_type: self.row().0.into(),
            account: account.to_owned(),
            region: String::new(),
            name,
        }
    }

    /// The partition is fixed. Otherwise a caller could evade a Deny by signing for another region.
    pub fn arn(self, account: &str, path: Option<&str>, name: &str) -> String {
        format!("arn:aws:iam::{account}:{}{}{name}", self.noun(), path.unwrap_or("/"))
    }
}

/// A record of IAM. It borrows from the catalog until it is changed. It has no `Debug`, because
/// some records hold secrets.
#[derive(Clone)]
pub struct IamEntity<'a>(pub Cow<'a, ResourceRecord>);

impl IamEntity<'_> {
    /// A copy that outlives the read of the catalog.
    pub fn into_owned(self) -> IamEntity<'static> {
        IamEntity(Cow::Owned(self.0.into_owned()))
    }

    /// Its name, in the case in which it was created.
    pub fn name(&self) -> &str {
        self.text(NAME)
    }

    /// Its unique id.
    pub fn id(&self) -> &str {
        self.text(ID)
    }

    /// Its ARN, with its path.
    pub fn arn(&self) -> &str {
        self.text(ARN)
    }

    /// Its tags.
    pub fn tags(&self) -> &BTreeMap<String, String> {
        &self.0.tags
    }

    /// The longest session of a role.
    pub fn max_session_seconds(&self) -> u32 {
        self.text(SESSION_SECONDS).parse().unwrap_or(3_600)
    }

    /// The audiences that a provider's tokens may have.
    pub fn client_ids(&self) -> impl Iterator<Item = &str> {
        self.keys(CLIENT_IDS)
    }

    /// A provider's certificate thumbprints, in hexadecimal.
    pub fn thumbprints(&self) -> impl Iterator<Item = &str> {
        self.text(THUMBPRINTS).split_whitespace()
    }

    /// The entity as STS's actions see it: with its tags, and a role with its trust policy.
    pub fn target(&self) -> PolicyTarget {
        let compile = |json| Arc::new(CompiledPolicy::stored(self.arn(), json, PolicyKind::Trust));
        let mut target = PolicyTarget::named(self.arn());
        target.policy = self.get(POLICY).map(compile);
        target.tags = self.tags().clone();
        target
    }

    pub(crate) fn created_at(created_ms: u64) -> IamEntity<'static> {
        IamEntity(Cow::Owned(ResourceRecord { created_ms, ..ResourceRecord::default() }))
    }

    /// Sets the path and the name, and with them the key and the ARN.
    pub fn set_path_and_name(
        &mut self,
        kind: EntityKind,
        account: &str,
        path: Option<&str>,
        name: &str,
    ) {
        self.0.to_mut().key = Some(kind.key(account, name));
        self.set(NAME, name);
        self.set(PATH, path.unwrap_or("/"));
        self.set(ARN, &kind.arn(account, path, name));
    }

    pub fn is(&self, kind: EntityKind) -> bool {
        self.0.key.as_ref().is_some_and(|key| key.resource_type() == kind.row().0)
    }

    pub fn path(&self) -> &str {
        self.text(PATH)
    }

    pub fn is_under(&self, path_prefix: &Option<String>) -> bool {
        path_prefix.as_ref().is_none_or(|prefix| self.path().starts_with(prefix))
    }

    pub fn created(&self) -> Timestamp {
        Timestamp::from_millis(self.0.created_ms).unwrap_or_default()
    }

    pub fn get(&self, field: EntityField) -> Option<&str> {
        self.0.attributes.get(field.0).map(String::as_str)
    }

    /// A field's value, or the empty string.
    pub fn text(&self, field: EntityField) -> &str {
        self.get(field).unwrap_or_default()
    }

    /// Sets a field. The empty string removes it.
    pub fn set(&mut self, field: EntityField, value: &str) {
        let attributes = &mut self.0.to_mut().attributes;
        if value.is_empty() {
            attributes.remove(field.0)
        } else {
            attributes.insert(field.0.to_owned(), value.to_owned())
        };
    }

    pub fn entries(&self, map: EntityMap) -> impl Iterator<Item = (&str, &str)> {
        let from = (Bound::Included(map.0), Bound::Unbounded);
        let attributes = self.0.attributes.range::<str, _>(from);
        attributes.map_while(move |(name, value)| Some((name.strip_prefix(map.0)?, value.as_str())))
    }

    pub fn keys(&self, map: EntityMap) -> impl Iterator<Item = &str> {
        self.entries(map).map(|(key, _)| key)
    }

    pub fn entry(&self, map: EntityMap, key: &str) -> Option<&str> {
        self.0.attributes.get(&[map.0, key].concat()).map(String::as_str)
    }

    pub fn insert(&mut self, map: EntityMap, key: &str, value: &str) {
        self.0.to_mut().attributes.insert([map.0, key].concat(), value.to_owned());
    }

    /// Adds a key without a value, within a quota.
    pub fn add(&mut self, map: EntityMap, key: &str, quota: IamQuota) -> crate::Result {
        self.insert(map, key, "");
        quota.check(self.keys(map).count())
    }

    pub fn remove(&mut self, map: EntityMap, key: &str) -> Option<String> {
        self.0.to_mut().attributes.remove(&[map.0, key].concat())
    }
}
