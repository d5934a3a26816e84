//! The audit trail, which tells an operator who changed a resource and who was denied.
//!
//! Denials and management calls go to the node's journal. If an audit log is configured, they also
//! go there, in CloudTrail's record format. Anyone can cause a denial, so recording is
//! rate-limited.
//!
//! An event holds nothing of a request's input except the resource's ARN, so it has no secrets.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use api_wire::signature::AuthError;
use node_journal::{Journal, JournalEvent, JournalKind};
use parking_lot::Mutex;
use raft::env::{Env, RateLimiter};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::context::iso_time;
use super::{AccessConfig, AccessMode, AuditLog, Principal, Requester};
use crate::metrics::{ACCESS_DENIED, AUDIT_DROPPED, MetricsPage};

/// The most distinct denials recorded per second for each reason. The metric counts all denials.
const DENIALS_PER_SECOND: usize = 50;
/// Anonymous callers together get one denial record and one call record per interval.
const ANONYMOUS_INTERVAL: Duration = Duration::from_millis(100);
/// The burst size of both rate limits for anonymous callers.
const ANONYMOUS_BURST: u32 = 500;
/// Strings that clients choose are truncated to this many characters.
const CHARS_MAX: usize = 1_024;

/// Why a request was denied.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum DenialReason {
    Unsigned,
    UnknownKey,
    Signature,
    Expired,
    Policy,
}

impl DenialReason {
    const ALL: [DenialReason; 5] = [
        DenialReason::Unsigned,
        DenialReason::UnknownKey,
        DenialReason::Signature,
        DenialReason::Expired,
        DenialReason::Policy,
    ];

    pub(crate) fn of(error: &AuthError) -> DenialReason {
        match error {
            AuthError::Unsigned => DenialReason::Unsigned,
            AuthError::UnknownKey => DenialReason::UnknownKey,
            AuthError::Incomplete(_) | AuthError::Mismatch(_) => DenialReason::Signature,
            AuthError::ExpiredToken | AuthError::Skewed(_) => DenialReason::Expired,
        }
    }

    fn name(self) -> &'static str {
        match self {
            DenialReason::Unsigned => "unsigned",
            DenialReason::UnknownKey => "unknown_key",
            DenialReason::Signature => "signature",
            DenialReason::Expired => "expired",
            DenialReason::Policy => "policy",
        }
    }
}

/// The caller, the operation and the resource of an audit record.
pub(crate) struct AuditEvent<'a> {
    /// The service's signing name, such as `sqs`.
    pub(crate) service: &'a str,
    pub(crate) operation: &'a str,
    pub(crate) requester: &'a Requester,
    pub(crate) access_key_id: Option<&'a str>,
    pub(crate) request_id: Option<&'a str>,
    /// The resource's ARN, or empty.
    pub(crate) resource: &'a str,
}

pub(crate) struct AuditTrail {
    mode: AccessMode,
    env: Env,
    journal: Journal,
    log: Option<AuditLog>,
    denials: Mutex<Denials>,
    /// Anonymous denials have a separate budget, so a flood of them cannot hide anonymous calls
    /// that a token admitted.
    anonymous_calls: Mutex<AnonymousBudget>,
}

#[derive(Default)]
struct AnonymousBudget {
    limiter: RateLimiter,
    dropped: u64,
}

impl AnonymousBudget {
    /// Returns whether there is room for one more record.
    fn take(&mut self) -> bool {
        let now = Instant::now();
        let has_room = self.limiter.backlog(now) < ANONYMOUS_INTERVAL * ANONYMOUS_BURST;
        if has_room {
            self.limiter.charge(now, ANONYMOUS_INTERVAL);
        } else {
            self.dropped += 1;
        }
        has_room
    }
}

#[derive(Default)]
struct Denials {
    counts: BTreeMap<(String, DenialReason), u64>,
    /// The second of uptime that `recorded` is about.
    second: u64,
    /// The access key, operation and resource of each denial recorded in this second. The key is
    /// the reason, and whether the caller is anonymous.
    recorded: BTreeMap<(DenialReason, bool), BTreeSet<[String; 3]>>,
    anonymous: AnonymousBudget,
}

impl AuditTrail {
    pub(super) fn new(config: &AccessConfig, env: Env, journal: Journal) -> AuditTrail {
        AuditTrail {
            mode: config.mode,
            env,
            journal,
            log: config.audit_log.clone(),
            denials: Mutex::default(),
            anonymous_calls: Mutex::default(),
        }
    }

    /// Records a management call, with its error's name if it failed.
    pub(crate) fn record_call(&self, event: &AuditEvent<'_>, error: Option<&str>) {
        if event.is_anonymous() && !self.anonymous_calls.lock().take() {
            return;
        }
        // The journal bounds each kind, so anonymous calls cannot displace the others.
        let kind = if event.is_anonymous() { JournalKind::Unsigned } else { JournalKind::Api };
        self.journal.record(kind, |entry| {
            event
                .describe(entry)
                .with("account", event.requester.account().unwrap_or("none"))
                .with("outcome", error.unwrap_or("ok"))
        });
        if let Some(log) = &self.log {
            let mut record = self.cloud_trail(event);
            if let Some(error) = error {
                record["errorCode"] = error.into();
            }
            log.write(&record);
        }
    }

    /// Records a denial, or in audit mode a request that would be denied.
    pub(crate) fn record_denial(
        &self,
        event: &AuditEvent<'_>,
        reason: DenialReason,
        code: &str,
        message: &str,
    ) {
        if !self.count(event, reason) {
            return;
        }
        // Later lines can repeat the request's headers and query.
        let message = truncate(message.lines().next().unwrap_or_default());
        let is_enforced = self.mode == AccessMode::Enforce;
        if !is_enforced {
            tracing::warn!(
                operation = event.operation,
                access_key_id = event.access_key_id.map(truncate),
                error = message,
                "--auth enforce would deny this request"
            );
        }
        self.journal.record(JournalKind::Denied, |entry| {
            event.describe(entry).with("reason", reason.name()).with("enforced", is_enforced)
        });
        if let Some(log) = &self.log {
            let mut record = self.cloud_trail(event);
            record["errorCode"] = code.into();
            record["errorMessage"] = message.into();
            record["additionalEventData"] = json!({ "enforced": is_enforced });
            log.write(&record);
        }
    }

    /// Counts a denial. Returns whether the rate limits also allow a record of it.
    fn count(&self, event: &AuditEvent<'_>, reason: DenialReason) -> bool {
        let second = self.env.uptime.uptime().as_secs();
        let mut denials = self.denials.lock();
        *denials.counts.entry((event.service.to_owned(), reason)).or_default() += 1;
        if std::mem::replace(&mut denials.second, second) != second {
            denials.recorded.clear();
        }
        let recorded = denials.recorded.entry((reason, event.is_anonymous())).or_default();
        let denial_key = [event.access_key_id.unwrap_or_default(), event.operation, event.resource];
        recorded.len() < DENIALS_PER_SECOND
            && recorded.insert(denial_key.map(|part| truncate(part).to_owned()))
            && (!event.is_anonymous() || denials.anonymous.take())
    }

    /// Adds the counters to a page. Zeros are included, so that an alert sees the first increase.
    pub(crate) fn collect(
        &self,
        services: impl Iterator<Item = &'static str>,
        page: &mut MetricsPage,
    ) {
        let counts = self.denials.lock().counts.clone();
        for service in services {
            for reason in DenialReason::ALL {
                let count = counts.get(&(service.to_owned(), reason)).copied().unwrap_or(0);
                page.counter(&ACCESS_DENIED, [service.into(), reason.name().into()], count);
            }
        }
        let over_budget = self.anonymous_calls.lock().dropped;
        let dropped = self.log.as_ref().map_or(0, |log| log.dropped() + over_budget);
        page.counter(&AUDIT_DROPPED, [], dropped);
    }

    fn cloud_trail(&self, event: &AuditEvent<'_>) -> Value {
        let origin = &event.requester.origin;
        let random =
            u128::from(self.env.random.next_u64()) << 64 | u128::from(self.env.random.next_u64());
        let resource = Some(event.resource).filter(|arn| arn.starts_with("arn:"));
        json!({
            "eventVersion": "1.08",
            "eventID": uuid::Builder::from_random_bytes(random.to_be_bytes()).into_uuid().to_string(),
            "eventType": "AwsApiCall",
            "eventTime": iso_time(&*self.env.clock),
            "eventSource": format!("{}.amazonaws.com", event.service),
            "eventName": event.operation,
            "awsRegion": origin.region,
            "sourceIPAddress": origin.address,
            "userAgent": origin.user_agent().map(truncate),
            "userIdentity": event.user_identity(),
            "requestID": event.request_id,
            "requestParameters": null,
            "responseElements": null,
            "resources": Vec::from_iter(resource.map(|arn| json!({ "ARN": truncate(arn) }))),
        })
    }
}

impl AuditEvent<'_> {
    /// Whether the caller has proved no access key. A provider's token does not count as one.
    fn is_anonymous(&self) -> bool {
        let principal = &self.requester.identity.principal;
        matches!(principal, Principal::Anonymous | Principal::Federated { .. })
    }

    fn describe(&self, entry: JournalEvent) -> JournalEvent {
        let address = self.requester.origin.address;
        entry
            .of(self.operation, self.resource)
            .with("principal", self.requester.identity.principal.arn())
            .with("access_key_id", self.access_key_id.unwrap_or("none"))
            .with("address", address.map_or("none".to_owned(), |address| address.to_string()))
            .with("request_id", self.request_id.unwrap_or("none"))
    }

    fn user_identity(&self) -> Value {
        let principal = &self.requester.identity.principal;
        let key = self.access_key_id.map(truncate);
        let kind = match principal {
            Principal::Anonymous => return json!({ "type": "Unknown", "accessKeyId": key }),
            Principal::Service { name } => {
                return json!({ "type": "AWSService", "invokedBy": name });
            }
            Principal::Federated { .. } => "WebIdentityUser",
            Principal::Root { .. } => "Root",
            Principal::User { .. } => "IAMUser",
            Principal::RoleSession { .. } => "AssumedRole",
            Principal::FederatedUser { .. } => "FederatedUser",
        };
        json!({
            "type": kind,
            "principalId": principal.user_id(),
            "arn": principal.arn(),
            "accountId": principal.account(),
            "accessKeyId": key,
        })
    }
}

fn truncate(string: &str) -> &str {
    string.char_indices().nth(CHARS_MAX).map_or(string, |(end, _)| &string[..end])
}
