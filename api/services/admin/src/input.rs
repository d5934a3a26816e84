//! The inputs that several operations share, and the checks of all inputs.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol::OperationInput;
use api_wire::sigv4::Caller;
use api_wire::types::AccountId;

use crate::{EventsInput, FilterTest, OverviewInput, Peek, Selection, UsageInput, invalid};

/// The size of a page if the input has no `Limit`.
pub const LIMIT_DEFAULT: u64 = 50;
const LIMIT_MAX: u64 = 1_000;
/// The most messages in a [`Selection`].
const SELECTION_MAX: usize = 100;
const ARN_BYTES_MAX: usize = 384;

structures! {
    /// The input of `GetSession` and `GetCluster`.
    #[serde(deny_unknown_fields)]
    struct Empty {}

    /// The input of `AssignBucket`.
    #[serde(deny_unknown_fields)]
    struct BucketAssignment {
        bucket: String,
        account: String,
    }

    /// The input of `DiagnoseQueue` and `InspectStream`.
    #[serde(deny_unknown_fields)]
    struct OnResource {
        arn: String,
    }

    /// The input of `SummarizeDeadLetters` and `InspectTopic`.
    #[serde(deny_unknown_fields)]
    struct PageOfResource {
        arn: String,
        next_token?: String,
    }
}

/// Each row has an input, its ARN and its other checks.
macro_rules! inputs {
    (|$input:ident| $($type:ty: $arn:expr, $check:expr;)*) => {$(
        #[allow(unused_variables, reason = "a row need not use the input")]
        impl OperationInput for $type {
            type Wire = Self;

            fn check($input: Self, _: &Caller) -> Result<Self, ApiError> {
                $arn.map(parse_arn).transpose()?;
                $check.map(|()| $input)
            }

            fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
                let $input = self;
                $arn.map(parse_arn).and_then(Result::ok)
            }
        }
    )*};
}

inputs! { |input|
    Empty: None, Ok(());
    UsageInput: None, Ok(());
    OverviewInput: None, Ok(());
    BucketAssignment: None, check_account(&input.account);
    EventsInput: input.arn.as_deref(), check_limit(input.limit);
    Peek: Some(input.arn.as_str()), check_limit(input.limit);
    OnResource: Some(input.arn.as_str()), Ok(());
    PageOfResource: Some(input.arn.as_str()), Ok(());
    FilterTest: Some(input.arn.as_str()), Ok(());
    Selection: Some(input.arn.as_str()), check_selection(&input);
}

/// Parses an ARN, and gives it its region's partition. Another spelling could evade a `Deny`.
///
/// # Errors
/// If it is not the ARN of a resource in an account and a region.
pub fn parse_arn(text: &str) -> Result<Arn<'_>, ApiError> {
    let parsed = Arn::parse(text).and_then(|given| {
        let arn = Arn::new(given.service, given.region, given.account, given.resource);
        let is_complete = ![arn.service, arn.region, arn.account, arn.resource].contains(&"");
        let is_plain = text.len() <= ARN_BYTES_MAX && text.bytes().all(|b| b.is_ascii_graphic());
        (is_complete && is_plain && arn.is_named_by(given)).then_some(arn)
    });
    parsed.ok_or_else(|| invalid(format!("{text:?} is not a valid ARN.")))
}

fn check_account(id: &str) -> Result<(), ApiError> {
    AccountId::parse(id).map(drop).ok_or_else(|| invalid("Account must have 12 digits."))
}

fn check_limit(limit: Option<u64>) -> Result<(), ApiError> {
    match limit {
        None | Some(1..=LIMIT_MAX) => Ok(()),
        Some(_) => Err(invalid(format!("Limit must be from 1 to {LIMIT_MAX}."))),
    }
}

fn check_selection(selection: &Selection) -> Result<(), ApiError> {
    match selection.messages.len() {
        1..=SELECTION_MAX => Ok(()),
        _ => Err(invalid(format!("Messages must have 1 to {SELECTION_MAX} entries."))),
    }
}
