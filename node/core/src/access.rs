//! Who may do what. Every question is asked here, with all that identities' and resources' policies
//! decide by. Callers are not verified yet, so that no policy could be enforced against anybody who
//! names another account: the answer is always yes.

use api_wire::arn::Arn;

/// Whether somebody may do something.
pub struct AccessRequest<'a> {
    /// The account that asks, or the service that acts for a resource.
    pub principal: &'a str,
    /// The operation's name, such as `Publish`.
    pub action: &'a str,
    /// What it is done to; none for operations on no resource.
    pub resource: Option<Arn<'a>>,
    /// The resource for which a service acts: `aws:SourceArn` in policies.
    pub source: Option<&'a str>,
}

/// Decides. Those who are rejected get `AccessDenied`, and a queue that does not admit a topic gets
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
