//! Delivery logging attributes: the role that writes logs, and the sample rate for successful
//! deliveries. Topics, platform applications and SMS settings have them.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::types::AccountId;

use super::attribute_error::AttributeError;
use super::errors::AUTHORIZATION_ERROR;

/// A rate in percent, without leading zeros.
pub(super) fn percent(name: &str, value: &str) -> Result<String, AttributeError> {
    let percent = value.trim().parse::<u32>().ok();
    let percent = percent.filter(|percent| *percent <= 100);
    percent.map(|percent| percent.to_string()).ok_or_else(|| {
        let reason = format!("{name}: {value} value provided is not an integer between 0-100");
        AttributeError::Value(reason)
    })
}

/// Roles are not looked up. Those of other accounts are rejected as on AWS.
pub(super) fn role(
    name: &str,
    value: String,
    account: &AccountId,
) -> Result<String, AttributeError> {
    let role = Arn::parse(&value).filter(|arn| {
        arn.service == "iam"
            && arn.region.is_empty()
            && AccountId::parse(arn.account).is_some()
            && arn.resource.starts_with("role/")
    });
    match role {
        Some(arn) if arn.account != account.as_str() => {
            let message = "Cross-account pass role is not allowed.";
            let error = ApiError::new(&AUTHORIZATION_ERROR, message);
            Err(AttributeError::Same(error))
        }
        Some(_) => Ok(value),
        None => Err(AttributeError::Value(format!(
            "{name}: {value} is not a valid role to allow SNS to write to Cloudwatch Logs"
        ))),
    }
}
