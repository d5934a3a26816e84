//! The inputs of a policy check: who calls ([`Requester`]), and on which resource
//! ([`PolicyTarget`]).
//!
//! IAM policies can test condition keys such as `aws:SourceIp`. The global keys are derived here
//! from the requester and the target, so that no service has to supply them.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::net::IpAddr;
use std::sync::Arc;

use api_wire::arn::Arn;
use api_wire::endpoint::UrlScheme;
use api_wire::timestamp::utc;
use http::HeaderValue;
use http::request::Parts;
use ipnet::IpNet;
use raft::env::Clock;

use super::{
    CallerIdentity, CompiledPolicy, ConditionKeys, CredentialsKind, PolicyKind, Principal,
};

/// The caller of an operation, or a service that acts for a resource.
#[derive(Clone)]
pub struct Requester {
    /// The principal and its policies.
    pub identity: Arc<CallerIdentity>,
    /// The kind of credentials that the caller used.
    pub kind: CredentialsKind,
    pub(crate) has_known_key: bool,
    pub(crate) origin: RequestOrigin,
}

/// How a request arrived: the facts that condition keys and audit records need.
#[derive(Clone, Default)]
pub(crate) struct RequestOrigin {
    pub(crate) address: Option<IpAddr>,
    pub(crate) is_secure: bool,
    pub(crate) region: String,
    pub(crate) user_agent: Option<HeaderValue>,
    /// The body's SHA-256 in hexadecimal, if the access key is known and the body is not streamed.
    /// Signature verification reads it first. Then the idempotency key consumes it.
    pub(crate) body_hash: String,
}

impl RequestOrigin {
    /// Reads the origin from a request's head. Only the last value of a trusted proxy's header
    /// counts, because the client can forge earlier ones.
    pub(crate) fn of(head: &Parts, region: &str, trusted_proxies: &[IpNet]) -> RequestOrigin {
        let peer: Option<IpAddr> = head.extensions.get().copied();
        let is_proxy =
            peer.is_some_and(|peer| trusted_proxies.iter().any(|net| net.contains(&peer)));
        let forwarded = |name| {
            let values = is_proxy.then(|| head.headers.get_all(name).iter().next_back())??;
            let last = values.as_bytes().rsplit(|byte| *byte == b',').next()?;
            Some(std::str::from_utf8(last).unwrap_or_default().trim())
        };
        let scheme =
            forwarded("x-forwarded-proto").map_or(head.extensions.get().copied(), UrlScheme::parse);
        RequestOrigin {
            address: forwarded("x-forwarded-for").map_or(peer, |address| address.parse().ok()),
            is_secure: scheme == Some(UrlScheme::Https),
            region: region.to_owned(),
            user_agent: head.headers.get(http::header::USER_AGENT).cloned(),
            body_hash: String::new(),
        }
    }

    pub(super) fn user_agent(&self) -> Option<&str> {
        self.user_agent.as_ref()?.to_str().ok()
    }
}

impl Requester {
    /// A service principal, such as `sns.amazonaws.com`, that acts for the resource `source_arn`.
    ///
    /// Only service principals get `aws:SourceOwner`, because default policies, such as a topic's,
    /// allow every caller with a matching value.
    pub fn service(name: &str, source_arn: &str) -> Requester {
        let (account, region) =
            Arn::parse(source_arn).map_or(("", ""), |arn| (arn.account, arn.region));
        Requester::service_in(name, source_arn, account, region)
    }

    /// Like [`Requester::service`], for a resource whose ARN names no account, such as a bucket.
    pub fn service_in(name: &str, source_arn: &str, account: &str, region: &str) -> Requester {
        let mut identity = CallerIdentity::new(Principal::Service { name: name.to_owned() });
        identity.keys.add("aws:SourceArn", source_arn);
        identity.keys.add("aws:SourceAccount", account);
        identity.keys.add("aws:SourceOwner", account);
        Requester {
            identity: Arc::new(identity),
            kind: CredentialsKind::LongTerm,
            has_known_key: false,
            origin: RequestOrigin {
                is_secure: true,
                region: region.to_owned(),
                ..RequestOrigin::default()
            },
        }
    }

    /// The client's address. Services have none.
    pub fn address(&self) -> Option<IpAddr> {
        self.origin.address
    }

    /// A copy of this requester with another identity and the same origin.
    pub fn with_identity(&self, identity: CallerIdentity) -> Requester {
        Requester { identity: Arc::new(identity), ..self.clone() }
    }

    /// The principal's account. Services and unsigned callers have none.
    pub fn account(&self) -> Option<&str> {
        self.identity.principal.account()
    }
}

/// The properties of a resource that a policy check needs.
#[derive(Clone)]
pub struct PolicyTarget {
    /// The resource's ARN, or `*` for an action that has no resource.
    pub arn: String,
    /// The resource's region. Empty for a global resource, and for `*`.
    pub region: String,
    /// The resource-based policy, if there is one.
    pub policy: Option<Arc<CompiledPolicy>>,
    /// The values of `aws:ResourceTag/…`.
    pub tags: BTreeMap<String, String>,
}

impl PolicyTarget {
    /// A resource with its stored policy, which is empty if it has none.
    pub fn new(arn: impl Display, policy: &str, tags: &BTreeMap<String, String>) -> PolicyTarget {
        let arn = arn.to_string();
        let compile = || Arc::new(CompiledPolicy::stored(&arn, policy, PolicyKind::Resource));
        let region = Arn::parse(&arn).map_or("", |arn| arn.region).to_owned();
        PolicyTarget { policy: (!policy.is_empty()).then(compile), tags: tags.clone(), region, arn }
    }

    /// A resource without a policy or tags. It need not exist.
    pub fn named(arn: impl Display) -> PolicyTarget {
        PolicyTarget::new(arn, "", &BTreeMap::new())
    }

    /// The target of an action that has no resource.
    pub fn any() -> PolicyTarget {
        PolicyTarget::named("*")
    }
}

/// The condition keys of a request that sets tags.
pub fn request_tags(
    tags: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<str>)>,
) -> ConditionKeys {
    tags.into_iter().fold(ConditionKeys::default(), |keys, (key, value)| {
        keys.with(format!("aws:RequestTag/{}", key.as_ref()), value.as_ref())
            .with("aws:TagKeys", key.as_ref())
    })
}

/// The condition keys of a request that removes tags.
pub fn tag_keys(names: impl IntoIterator<Item = impl AsRef<str>>) -> ConditionKeys {
    names
        .into_iter()
        .fold(ConditionKeys::default(), |keys, name| keys.with("aws:TagKeys", name.as_ref()))
}

/// The value of a condition key that all services share. `key` is in lower case.
pub(super) fn global_key(
    key: &str,
    requester: &Requester,
    target: &PolicyTarget,
    region: &str,
    clock: &dyn Clock,
) -> Option<String> {
    let origin = &requester.origin;
    Some(match key {
        "aws:sourceip" => origin.address?.to_string(),
        "aws:securetransport" => origin.is_secure.to_string(),
        "aws:requestedregion" => region.to_owned(),
        "aws:useragent" => origin.user_agent()?.to_owned(),
        "aws:currenttime" => iso_time(clock),
        "aws:epochtime" => (clock.now().0 / 1000).to_string(),
        "aws:multifactorauthpresent" if requester.kind != CredentialsKind::LongTerm => {
            "false".to_owned()
        }
        _ => {
            // The prefix is ignored, because IAM also calls this key `iam:ResourceTag/…`.
            let (_, name) = key.split_once(':')?;
            let name = name.strip_prefix("resourcetag/")?.to_lowercase();
            target.tags.iter().find(|(tag, _)| tag.to_lowercase() == name)?.1.clone()
        }
    })
}

pub(super) fn iso_time(clock: &dyn Clock) -> String {
    utc(clock.now().0).format("%Y-%m-%dT%H:%M:%SZ").to_string()
}
