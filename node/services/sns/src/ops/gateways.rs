//! What can be subscribed depends on the gateways that the operator has set up.

use api_sns::endpoint::Protocol;
use api_sns::errors;

use super::{Context, Result};
use crate::workers::endpoints::invoke_url;

/// Checks that this node has a way to endpoints of a protocol.
///
/// # Errors
/// `InvalidParameter` with the flag that gives it one.
pub(super) fn check(context: &Context<'_>, protocol: Protocol) -> Result<()> {
    let gateways = &context.service.config.gateways;
    let has_inbox = gateways.inbox.is_some();
    let (is_there, flag) = match protocol {
        Protocol::Email | Protocol::EmailJson => {
            (has_inbox || gateways.mail.is_some(), "--smtp-url")
        }
        Protocol::Sms => (has_inbox || gateways.texts.is_some(), "--sms-gateway"),
        Protocol::Lambda => (!gateways.functions.is_empty(), "--lambda-endpoint"),
        Protocol::Firehose => return Err(errors::not_delivered(protocol)),
        Protocol::Application | Protocol::Http | Protocol::Https | Protocol::Sqs => (true, ""),
    };
    match is_there {
        true => Ok(()),
        false => Err(errors::no_gateway(protocol, flag)),
    }
}

/// The same for a function, which may need a place of its own.
///
/// # Errors
/// As for [`check`].
pub(super) fn check_function(context: &Context<'_>, arn: &str) -> Result<()> {
    match invoke_url(&context.service.config.gateways, arn) {
        Some(_) => Ok(()),
        None => Err(errors::no_gateway(Protocol::Lambda, "--lambda-endpoint")),
    }
}
