//! Callers, and how the element `Principal` names them.

use api_arn::Arn;
use api_policy::{Effect, PolicyElement};

/// Who makes a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Principal {
    /// The sender of an unsigned request.
    Anonymous,
    /// A service that acts for one of its resources.
    Service {
        /// Such as `sns.amazonaws.com`.
        name: String,
    },
    /// The holder of a verified token from an identity provider.
    Federated {
        /// The provider's ARN.
        provider: String,
    },
    /// An account's root user.
    Root {
        /// The account's id.
        account: String,
        /// `arn:aws:iam::ACCOUNT:root`.
        arn: String,
    },
    /// An IAM user.
    User {
        /// The account's id.
        account: String,
        /// The user's ARN, with its path.
        arn: String,
        /// The unique id, which starts with `AIDA`.
        id: String,
        /// The name, without the path.
        name: String,
    },
    /// A session of a role.
    RoleSession {
        /// The id of the role's account.
        account: String,
        /// `arn:aws:sts::ACCOUNT:assumed-role/ROLE/SESSION`.
        arn: String,
        /// The role's ARN, with its path.
        role_arn: String,
        /// The role's unique id, which starts with `AROA`.
        role_id: String,
        /// The name that the caller of STS chose.
        session_name: String,
    },
    /// A session from `GetFederationToken`.
    FederatedUser {
        /// The account's id.
        account: String,
        /// `arn:aws:sts::ACCOUNT:federated-user/NAME`.
        arn: String,
        /// The name that the caller of STS chose.
        name: String,
        /// The ARN of the user or root that called STS.
        issuer_arn: String,
        /// That caller's unique id.
        issuer_id: String,
    },
}

impl Principal {
    /// Its account. Services, identity providers and anonymous callers have none.
    pub fn account(&self) -> Option<&str> {
        match self {
            Self::Anonymous | Self::Service { .. } | Self::Federated { .. } => None,
            Self::Root { account, .. }
            | Self::User { account, .. }
            | Self::RoleSession { account, .. }
            | Self::FederatedUser { account, .. } => Some(account),
        }
    }

    /// Its ARN, a service's name, or `anonymous`.
    pub fn arn(&self) -> &str {
        match self {
            Self::Anonymous => "anonymous",
            Self::Service { name } => name,
            Self::Federated { provider } => provider,
            Self::Root { arn, .. }
            | Self::User { arn, .. }
            | Self::RoleSession { arn, .. }
            | Self::FederatedUser { arn, .. } => arn,
        }
    }

    /// The value of `aws:userid`.
    pub fn user_id(&self) -> String {
        match self {
            Self::Root { account, .. } => account.clone(),
            Self::User { id, .. } => id.clone(),
            Self::RoleSession { role_id, session_name, .. } => format!("{role_id}:{session_name}"),
            Self::FederatedUser { account, name, .. } => format!("{account}:{name}"),
            _ => self.arn().to_owned(),
        }
    }

    /// The ARN of the role, user or root that a session has its rights from.
    fn issuer(&self) -> Option<&str> {
        match self {
            Self::RoleSession { role_arn, .. } => Some(role_arn),
            Self::FederatedUser { issuer_arn, .. } => Some(issuer_arn),
            _ => None,
        }
    }

    /// Whether it needs no identity-based policy.
    pub(crate) fn has_root_rights(&self) -> bool {
        match self {
            Self::FederatedUser { issuer_arn, .. } => {
                Arn::parse(issuer_arn).is_some_and(|arn| arn.resource == "root")
            }
            _ => matches!(self, Self::Root { .. }),
        }
    }

    /// The value of a condition key that follows from the principal. `name` is in lower case.
    pub(crate) fn key(&self, name: &str) -> Option<String> {
        let value = match (name, self) {
            ("aws:userid", _) => return Some(self.user_id()),
            ("aws:username", Self::User { name, .. }) => name,
            ("aws:principalaccount", Self::Anonymous) => "anonymous",
            ("aws:principalaccount", _) => self.account()?,
            ("aws:principalarn", Self::RoleSession { role_arn, .. }) => role_arn,
            ("aws:principalarn", _) if self.account().is_some() => self.arn(),
            ("aws:principaltype", Self::Anonymous) => "Anonymous",
            ("aws:principaltype", Self::Root { .. }) => "Account",
            ("aws:principaltype", Self::User { .. }) => "User",
            ("aws:principaltype", Self::RoleSession { .. }) => "AssumedRole",
            ("aws:principaltype", Self::FederatedUser { .. }) => "FederatedUser",
            ("aws:principalisawsservice", Self::Service { .. }) => "true",
            ("aws:principalisawsservice", _) if self.account().is_some() => "false",
            ("aws:principalservicename", Self::Service { name }) => name,
            ("aws:principalservicenameslist", Self::Service { name }) => name,
            _ => return None,
        };
        Some(value.to_owned())
    }
}

/// How closely a statement names a caller. A closer name grants more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PrincipalMatch {
    ByAccount,
    ByIssuer,
    Directly,
}

/// One value of `Principal` or `NotPrincipal`. ARNs are kept without their partition.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum PrincipalSelector {
    Anyone,
    Account(String),
    Arn(String),
    UniqueId(String),
    Service(String),
    Provider(String),
}

impl PrincipalSelector {
    /// Returns `None` if the value cannot name a principal. Wildcards inside a name are invalid.
    pub(crate) fn compile(parsed: &api_policy::ParsedPrincipal) -> Option<PrincipalSelector> {
        use api_policy::ParsedPrincipal::{Anyone, Aws, CanonicalUser, Federated, Service};
        match parsed {
            Anyone => Some(PrincipalSelector::Anyone),
            Aws(name) if name == "*" => Some(PrincipalSelector::Anyone),
            Aws(name) | Federated(name) | Service(name) if name.contains('*') => None,
            Aws(name) => PrincipalSelector::of_aws(name),
            Federated(name) => Some(PrincipalSelector::Provider(after_partition(name).to_owned())),
            Service(name) => name.contains('.').then(|| PrincipalSelector::Service(name.clone())),
            CanonicalUser(_) => None,
        }
    }

    fn of_aws(name: &str) -> Option<PrincipalSelector> {
        let is_account = |id: &str| id.len() == 12 && id.bytes().all(|b| b.is_ascii_digit());
        if is_account(name) {
            return Some(PrincipalSelector::Account(name.to_owned()));
        }
        if name.starts_with("AIDA") || name.starts_with("AROA") {
            return Some(PrincipalSelector::UniqueId(name.to_owned()));
        }
        let arn =
            Arn::parse(name).filter(|arn| arn.region.is_empty() && is_account(arn.account))?;
        match (arn.service, arn.resource.split_inclusive('/').next()?) {
            ("iam", "root") => Some(PrincipalSelector::Account(arn.account.to_owned())),
            ("iam", "user/" | "role/") | ("sts", "assumed-role/" | "federated-user/") => {
                Some(PrincipalSelector::Arn(after_partition(name).to_owned()))
            }
            _ => None,
        }
    }

    fn names(&self, principal: &Principal) -> Option<PrincipalMatch> {
        use PrincipalMatch::{ByAccount, ByIssuer, Directly};
        let (matches, match_kind) = match (self, principal) {
            (Self::Anyone, _) => (true, Directly),
            (Self::Account(id), Principal::Root { account, .. }) => (id == account, Directly),
            (Self::Account(id), _) => (id == principal.account()?, ByAccount),
            (Self::Arn(arn), _) if arn == after_partition(principal.arn()) => (true, Directly),
            (Self::Arn(arn), _) => (arn == after_partition(principal.issuer()?), ByIssuer),
            (Self::UniqueId(wanted), Principal::User { id, .. }) => (wanted == id, Directly),
            (Self::UniqueId(id), _) if id.contains(':') => (*id == principal.user_id(), Directly),
            (Self::UniqueId(id), Principal::RoleSession { role_id, .. }) => {
                (id == role_id, ByIssuer)
            }
            (Self::UniqueId(id), Principal::FederatedUser { issuer_id, .. }) => {
                (id == issuer_id, ByIssuer)
            }
            (Self::Service(wanted), Principal::Service { name }) => (wanted == name, Directly),
            (Self::Provider(arn), Principal::Federated { provider }) => {
                (arn == after_partition(provider), Directly)
            }
            _ => return None,
        };
        matches.then_some(match_kind)
    }
}

fn after_partition(arn: &str) -> &str {
    arn.splitn(3, ':').nth(2).unwrap_or(arn)
}

/// A principal in relation to a resource.
pub(crate) struct RequestPrincipal<'a> {
    pub(crate) principal: &'a Principal,
    pub(crate) has_boundary: bool,
    /// Whether the resource belongs to the principal's account.
    pub(crate) is_local: bool,
}

impl RequestPrincipal<'_> {
    /// How a statement's principals include this caller, if they do.
    pub(crate) fn among(
        &self,
        element: &PolicyElement<PrincipalSelector>,
        effect: Effect,
    ) -> Option<PrincipalMatch> {
        let is_provider = matches!(self.principal, Principal::Federated { .. });
        let needs_name = is_provider && effect == Effect::Allow;
        let selectors =
            element.values.iter().filter(|one| !needs_name || **one != PrincipalSelector::Anyone);
        let mut names = selectors.filter_map(|selector| selector.names(self.principal));
        if !element.negated {
            return names.max();
        }
        let is_exempt = match effect {
            Effect::Allow => {
                is_provider || *self.principal == Principal::Anonymous || names.next().is_some()
            }
            Effect::Deny if element.values.contains(&PrincipalSelector::Anyone) => true,
            Effect::Deny => {
                self.is_fully_named(|match_kind| names.clone().any(|named| named == match_kind))
            }
        };
        (!is_exempt).then_some(PrincipalMatch::Directly)
    }

    /// AWS tests a `Deny` against the account, the role, the session and the boundary in turn.
    fn is_fully_named(&self, is_named: impl Fn(PrincipalMatch) -> bool) -> bool {
        let is_root = matches!(self.principal, Principal::Root { .. });
        let needs_account = !self.is_local && !is_root && self.principal.account().is_some();
        let needs_role = matches!(self.principal, Principal::RoleSession { .. });
        !self.has_boundary
            && is_named(PrincipalMatch::Directly)
            && (!needs_role || is_named(PrincipalMatch::ByIssuer))
            && (!needs_account || is_named(PrincipalMatch::ByAccount))
    }
}
