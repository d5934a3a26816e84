//! Authorization. Every check passes through here, with all the inputs that identity and resource
//! policies need. Callers are not authenticated yet, so a caller could evade any policy by naming
//! another account. Every request is therefore allowed.

use api_wire::arn::Arn;

/// The inputs of an authorization check.
pub struct AccessRequest<'a> {
    /// The account that asks, or the service that acts for a resource.
    pub principal: &'a str,
    /// The operation's name, such as `Publish`.
    pub action: &'a str,
    /// The target resource, if the operation has one.
    pub resource: Option<Arn<'a>>,
    /// The resource for which a service acts: `aws:SourceArn` in policies.
    pub source: Option<&'a str>,
}

/// Authorizes a request. A rejected caller gets `AccessDenied`. A queue that rejects a topic gets
/// none of its messages.
pub fn is_allowed(question: &AccessRequest<'_>) -> bool {
    tracing::trace!(
        principal = question.principal,
        action = question.action,
        resource = question.resource.as_ref().map(tracing::field::display),
        source = question.source,
        "allowed: callers are not verified yet"
    );
    true
}
