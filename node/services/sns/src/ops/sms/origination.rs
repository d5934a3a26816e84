//! ListOriginationNumbers and GetSMSSandboxAccountStatus: what is the gateway's business here.

use api_sns::sms::{get_sms_sandbox_account_status as status, list_origination_numbers as list};

use super::super::{Context, Result};

/// The gateway chooses the numbers that messages come from, and Millrace knows none of them.
pub(in super::super) async fn list_origination_numbers(
    _: &Context<'_>,
    input: list::Input,
) -> Result<list::Output> {
    Ok(list::Output::new(&input.page, std::iter::empty()))
}

/// Whoever runs the gateway decides who gets messages: no account is held in the sandbox.
pub(in super::super) async fn get_sms_sandbox_account_status(
    _: &Context<'_>,
    _: status::Input,
) -> Result<status::Output> {
    Ok(status::Output {
        is_in_sandbox: false,
    })
}
