//! Transaction limits and cancellation reasons.

use api_wire::error::ApiError;
use api_wire::json::JsonFragment;
use serde::Serialize;

use super::errors;

/// The items of one transaction may have 4 MiB, as on AWS. They are measured as JSON, because that
/// is what a node holds and replicates.
const BYTES_MAX: usize = 4 << 20;

/// Checks the total length of a transaction's items as JSON.
///
/// # Errors
/// `ValidationException` if it exceeds 4 MiB.
pub fn check_total(bytes: usize) -> Result<(), ApiError> {
    if bytes > BYTES_MAX {
        Err(errors::invalid(format!(
            "The items of a transaction cannot be larger than {BYTES_MAX} bytes of JSON in total"
        )))
    } else {
        Ok(())
    }
}

/// `TransactionCanceledException`, with a reason for each write.
pub fn canceled(reasons: &[CancellationReason]) -> ApiError {
    let codes: Vec<&str> = reasons.iter().map(|reason| reason.code).collect();
    let message = format!(
        "Transaction cancelled, please refer cancellation reasons for specific reasons [{}]",
        codes.join(", ")
    );
    let members = [
        ("CancellationReasons", JsonFragment::of(&reasons)),
        // The model capitalises this member for this error only.
        ("Message", JsonFragment::of(&message)),
    ];
    ApiError::new(&errors::TRANSACTION_CANCELED, message).with_members(members.into())
}

/// `CancellationReason`: the result of one write in a transaction.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct CancellationReason {
    /// `None` if the write could have been done.
    code: &'static str,
    /// The item that failed its condition, if the caller requested it.
    #[serde(skip_serializing_if = "Option::is_none")]
    item: Option<JsonFragment>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<String>,
}

impl CancellationReason {
    /// The reason for a write's outcome.
    ///
    /// # Errors
    /// The error itself, if it concerns the whole request and not just one write.
    pub fn of(outcome: Result<(), &ApiError>) -> Result<CancellationReason, ApiError> {
        let Err(error) = outcome else {
            return Ok(CancellationReason { code: "None", message: None, item: None });
        };
        let code = if error.is(&errors::CONDITIONAL_CHECK_FAILED) {
            "ConditionalCheckFailed"
        } else if error.is(&errors::VALIDATION) {
            "ValidationError"
        } else {
            return Err(error.clone());
        };
        let item = error.members().and_then(|members| members.get("Item"));
        Ok(CancellationReason {
            code,
            message: Some(error.message().to_owned()),
            item: item.cloned(),
        })
    }
}
