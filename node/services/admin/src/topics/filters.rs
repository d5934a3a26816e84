//! `TestFilters`: which filter policies match a message, and why the others do not.

use api_admin::{FilterResult, FilterResults, FilterTest, Subscription, invalid};
use api_sns::filter::{FilterInput, FilterMatcher, FilterMismatch, FilterPolicy};
use api_wire::error::ApiError;

use super::listing::{page, token_after};
use crate::{Context, resources};

/// No topic accepts a larger message.
const MESSAGE_BYTES_MAX: usize = 1 << 20;
/// A page ends once its policies have read this many bytes.
const WORK_BYTES_MAX: usize = 16 << 20;

pub(crate) async fn test_filters(
    context: &Context<'_>,
    test: FilterTest,
) -> Result<FilterResults, ApiError> {
    let _turn = context.service.scans.acquire(context).await?;
    let wire = serde_json::to_value(&test.attributes).and_then(serde_json::from_value);
    let wire = wire.map_err(|error| invalid(format!("Attributes are not valid: {error}.")))?;
    let attributes = api_sns::message_attributes::check(wire, "");
    let attributes = attributes.map_err(|error| invalid(error.message().to_owned()))?;
    let bytes = attributes.iter().fold(test.body.len(), |sum, one| sum + one.size());
    if bytes > MESSAGE_BYTES_MAX {
        return Err(invalid(format!("The message has more than {MESSAGE_BYTES_MAX} bytes.")));
    }
    let topic = resources::topic(context, &test.arn).await?;
    let listing = page(context.backend, topic, test.next_token).await?;
    let message = FilterInput { attributes: &attributes, body: test.body.as_bytes() };
    let (mut results, mut next_token) = (Vec::<FilterResult>::new(), listing.next_token);
    for subscription in listing.subscriptions {
        if results.len() * bytes >= WORK_BYTES_MAX {
            next_token = results.last().map(|last| token_after(&last.subscription_arn));
            break;
        }
        let verdict = evaluate(&subscription, &message);
        let matches = verdict.is_ok();
        let mut reason = verdict.map_or_else(|reason| reason, str::to_owned);
        reason.extend(subscription.trouble.map(|problem| format!(" {problem}")));
        results.push(FilterResult {
            subscription_arn: subscription.arn,
            endpoint: subscription.endpoint,
            matches,
            reason,
        });
        tokio::task::yield_now().await;
    }
    Ok(FilterResults { results, next_token })
}

/// Why a subscription's policy matches a message, or why it does not.
fn evaluate(
    subscription: &Subscription,
    message: &FilterInput<'_>,
) -> Result<&'static str, String> {
    let Some((text, scope)) = subscription.filter.as_ref().zip(subscription.filter_scope.as_ref())
    else {
        return Ok("The subscription has no filter policy.");
    };
    let policy = FilterPolicy::parse(text, scope.parse().unwrap_or_default());
    let policy = policy.map_err(|error| error.to_string())?;
    let unmatched =
        |policy: &FilterPolicy| FilterMatcher::new([((), policy)]).filter(message).unmatched;
    let keys = policy.failed_keys(|part| unmatched(part).is_empty()).join("\", \"");
    Err(match unmatched(&policy).into_keys().next() {
        None => return Ok("The filter policy matches."),
        Some(FilterMismatch::InvalidBody) => "The body is not a JSON object.".to_owned(),
        Some(FilterMismatch::InvalidAttributes) => {
            format!("One of these attributes is malformed: \"{keys}\".")
        }
        Some(FilterMismatch::NoAttributes) => {
            format!("The message has no attributes. The policy tests \"{keys}\".")
        }
        Some(_) if keys.is_empty() => {
            "The keys match only in different elements of an array.".to_owned()
        }
        Some(FilterMismatch::ByAttributes) => format!("The attributes do not match at \"{keys}\"."),
        Some(FilterMismatch::ByBody) => format!("The body does not match at \"{keys}\"."),
    })
}
