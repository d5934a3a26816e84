//! PeekMessages, for all resources that store messages.

use api_admin::{Page, Peek, invalid, parse_arn};
use api_wire::error::ApiError;

use crate::{Context, queues, streams, topics};

pub(crate) async fn peek_messages(context: &Context<'_>, input: Peek) -> Result<Page, ApiError> {
    if input.start_time.zip(input.end_time).is_some_and(|(start, end)| start > end) {
        return Err(invalid("StartTime must not be after EndTime."));
    }
    let _turn = context.service.scans.acquire(context).await?;
    match parse_arn(&input.arn)?.service {
        "sns" => topics::peek(context, input).await,
        "kinesis" => streams::peek(context, input).await,
        _ => queues::peek(context, input).await,
    }
}
