//! From a call to its operation. Each service has a line in each of these tables.

use api::protocol::Body;
use api::services::Operation;
use http::Response;

use super::{Context, cloudwatch, dynamodb, kinesis, sns, sqs, sts};

/// Does what the call asks for.
pub(crate) async fn dispatch(context: &mut Context<'_>) -> Response<Body> {
    match context.call.operation {
        Operation::Kinesis(operation) => kinesis::dispatch(context, operation).await,
        Operation::Sns(operation) => sns::dispatch(context, operation).await,
        Operation::DynamoDb(operation) => dynamodb::dispatch(context, operation).await,
        Operation::CloudWatch(operation) => cloudwatch::dispatch(context, operation).await,
        Operation::Sts(operation) => sts::dispatch(context, operation).await,
        Operation::Sqs(operation) => sqs::dispatch(context, operation).await,
        #[cfg(feature = "counter")]
        Operation::Counter(operation) => super::counter::dispatch(context, operation).await,
    }
}

/// Whether an operation's answer may wait for something to happen.
pub(crate) fn may_wait(operation: Operation) -> bool {
    match operation {
        Operation::CloudWatch(_)
        | Operation::DynamoDb(_)
        | Operation::Kinesis(_)
        | Operation::Sns(_)
        | Operation::Sts(_) => false,
        Operation::Sqs(operation) => operation == api::sqs::Operation::ReceiveMessage,
        #[cfg(feature = "counter")]
        Operation::Counter(_) => false,
    }
}

/// Decodes a call's input, does the operation, and encodes what it answered.
///
/// The operation is boxed. Otherwise each request's future would be as large as that of the largest
/// operation, and it is copied several times before it runs.
macro_rules! answer {
    ($context:ident, $operation:path) => {{
        let input = $context.input();
        let context: &Context<'_> = $context;
        let (call, request_id) = (&context.call, context.request_id);
        match input {
            Ok(input) => match futures::FutureExt::boxed($operation(context, input)).await {
                Ok(output) => call.reply(&output, request_id),
                Err(error) => call.fail(&error, request_id),
            },
            Err(error) => call.fail(&error, request_id),
        }
    }};
}
pub(super) use answer;
