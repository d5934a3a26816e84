//! What an error of the SDK says about what was done.

use std::error::Error;
use std::fmt::Debug;

use aws_sdk_sqs::config::http::HttpResponse;
use aws_sdk_sqs::error::{DisplayErrorContext, ProvideErrorMetadata, SdkError};
use serde_json::json;
use sim_tests::history::CallOutcome;

/// Rejected is what the service answered with a client's error other than throttling, and what the
/// SDK did not even send. Of everything else nobody knows what it did: some attempt of the call may
/// have reached the cluster.
pub(super) fn outcome<E>(error: SdkError<E, HttpResponse>) -> CallOutcome
where
    E: ProvideErrorMetadata + Error + Debug + Send + Sync + 'static,
{
    if let SdkError::ConstructionFailure(failure) = &error {
        return CallOutcome::Rejected(
            json!({"__type": "not sent", "message": format!("{failure:?}")}),
        );
    }
    let status = error.raw_response().map(|response| response.status().as_u16());
    let (code, message) = (error.code(), error.message());
    match (code, status) {
        (Some(code), Some(400..=499)) if !code.contains("Throttl") => {
            CallOutcome::Rejected(json!({"__type": code, "message": message}))
        }
        _ => CallOutcome::Unknown(DisplayErrorContext(&error).to_string()),
    }
}

#[cfg(test)]
mod tests {
    use aws_sdk_sqs::config::http::HttpResponse;
    use aws_sdk_sqs::operation::send_message::SendMessageError;

    use super::*;

    fn outcome_of_response(status: u16, code: &str) -> CallOutcome {
        let meta = aws_sdk_sqs::error::ErrorMetadata::builder().code(code).build();
        let response = HttpResponse::new(status.try_into().unwrap(), Vec::new().into());
        outcome(SdkError::service_error(SendMessageError::generic(meta), response))
    }

    #[test]
    fn only_a_clients_error_is_a_rejection() {
        assert!(matches!(outcome_of_response(400, "QueueDoesNotExist"), CallOutcome::Rejected(_)));
        assert!(matches!(outcome_of_response(400, "ThrottlingException"), CallOutcome::Unknown(_)));
        assert!(matches!(outcome_of_response(403, "RequestThrottled"), CallOutcome::Unknown(_)));
        assert!(matches!(outcome_of_response(503, "ServiceUnavailable"), CallOutcome::Unknown(_)));
        let late = SdkError::<SendMessageError, HttpResponse>::timeout_error("late");
        assert!(matches!(outcome(late), CallOutcome::Unknown(_)));
    }
}
