//! Validates a bucket's policy, and tells whether it is public.

use std::net::IpAddr;

use api_policy::{
    Effect, ParsedCondition, ParsedPolicy, ParsedPrincipal, ParsedStatement, PolicyJson, Quantifier,
};
use api_policy_engine::PolicyKind;
use api_wire::arn::Arn;
use api_wire::error::ApiError;

use crate::errors::MALFORMED_POLICY;

/// S3's limit, without spaces.
const BYTES_MAX: usize = 20 << 10;
/// The keys whose fixed values limit a statement to known callers, by S3's guide ("The meaning of
/// public").
#[rustfmt::skip]
const LIMITING_KEYS: &[&str] = &[
    "aws:PrincipalAccount", "aws:PrincipalArn", "aws:PrincipalOrgID", "aws:PrincipalOrgPaths",
    "aws:SourceAccount", "aws:SourceArn", "aws:SourceOrgID", "aws:SourceOwner", "aws:SourceVpc",
    "aws:SourceVpce", "aws:userid", "s3:DataAccessPointAccount", "s3:DataAccessPointArn",
];

/// A valid policy.
pub struct BucketPolicy {
    /// The document as reads show it.
    pub json: String,
    /// Whether it allows something to callers that it does not name.
    pub is_public: bool,
}

impl BucketPolicy {
    /// Reads the body of `PutBucketPolicy`.
    ///
    /// # Errors
    /// `MalformedPolicy`, with AWS's messages.
    pub fn parse(body: &[u8], bucket: &str, region: &str) -> Result<BucketPolicy, ApiError> {
        let no_json = || malformed("Policies must be valid JSON and the first byte must be '{'");
        let text = std::str::from_utf8(body).ok().filter(|text| text.starts_with('{'));
        let text = text.ok_or_else(no_json)?;
        let mut document = PolicyJson::new(serde_json::from_str(text).map_err(|_| no_json())?)
            .ok_or_else(|| malformed("Missing required field Statement"))?;
        api_policy_engine::CompiledPolicy::parse("", text, PolicyKind::Resource)
            .map_err(malformed)?;
        document.normalize(region);
        let statements = ParsedPolicy::parse(&document).ok_or_else(no_json)?.statements;
        statements.iter().try_for_each(|statement| check(statement, bucket))?;
        let json = document.into_json();
        if json.len() > BYTES_MAX {
            return Err(malformed(format_args!(
                "Normalized policy document exceeds the maximum allowed size of {BYTES_MAX} bytes"
            )));
        }
        Ok(BucketPolicy { json, is_public: statements.iter().any(is_public) })
    }
}

fn check(statement: &ParsedStatement, bucket: &str) -> Result<(), ApiError> {
    let is_of_s3 = |action: &String| action == "*" || action.to_lowercase().starts_with("s3:");
    let is_in_bucket = |resource: &String| {
        Arn::parse(resource).is_some_and(|arn| {
            (arn.service, arn.region, arn.account) == ("s3", "", "")
                && arn.resource.split('/').next() == Some(bucket)
        })
    };
    Err(malformed(match &statement.resources {
        _ if statement.principals.is_none() => "Missing required field Principal",
        _ if !statement.actions.values.iter().all(is_of_s3) => "Policy has invalid action",
        None => "Missing required field Resource",
        Some(all) if !all.values.iter().all(is_in_bucket) => "Policy has invalid resource",
        Some(_) => return Ok(()),
    }))
}

fn is_public(statement: &ParsedStatement) -> bool {
    let is_anyone = |principal: &ParsedPrincipal| match principal {
        ParsedPrincipal::Aws(name) => name == "*",
        other => *other == ParsedPrincipal::Anyone,
    };
    let principals = statement.principals.as_ref();
    statement.effect == Effect::Allow
        && principals.is_some_and(|all| all.negated || all.values.iter().any(is_anyone))
        && !statement.conditions.iter().any(limits_callers)
}

fn limits_callers(condition: &ParsedCondition) -> bool {
    // These hold for a caller that lacks the key.
    if condition.if_exists || condition.quantifier == Some(Quantifier::ForAllValues) {
        return false;
    }
    let is_key = |key: &str| key.eq_ignore_ascii_case(&condition.key);
    let mut values = condition.values.iter().map(String::as_str);
    match condition.operator {
        "IpAddress" => is_key("aws:SourceIp") && values.all(is_narrow),
        "StringEquals" | "StringEqualsIgnoreCase" | "StringLike" | "ArnEquals" | "ArnLike" => {
            LIMITING_KEYS.iter().copied().any(is_key) && values.all(is_fixed)
        }
        _ => false,
    }
}

/// Whether a value has no wildcard or variable, or is an ARN with none up to its account.
fn is_fixed(value: &str) -> bool {
    let is_plain = |text: &str| !text.contains(['*', '?', '$']);
    is_plain(value)
        || Arn::parse(value).is_some_and(|arn| {
            let start = &value[..value.len() - arn.resource.len()];
            !arn.account.is_empty() && is_plain(start)
        })
}

/// Whether a network is at most a /8, or a /32 of IPv6.
fn is_narrow(network: &str) -> bool {
    let Some((address, bits)) = network.split_once('/') else {
        return true;
    };
    let bits_min =
        if address.parse().is_ok_and(|address: IpAddr| address.is_ipv4()) { 8 } else { 32 };
    bits.parse().is_ok_and(|bits: u8| bits >= bits_min)
}

fn malformed(message: impl ToString) -> ApiError {
    ApiError::new(&MALFORMED_POLICY, message.to_string())
}
