//! Resource policies of streams and consumers. A policy is stored and returned verbatim.

use api_policy_engine::{CompiledPolicy, PolicyKind};
use api_wire::error::ApiError;

use super::errors;
use super::generated::{
    DeleteResourcePolicyInput, GetResourcePolicyInput, GetResourcePolicyOutput,
    PutResourcePolicyInput,
};
use super::resource::KinesisResource;
use super::target::addressed;

/// A policy is at most this long.
const BYTES_MAX: usize = 20 << 10;

addressed! {
    DeleteResourcePolicyInput => KinesisResource::from_arn(resource_arn);
    GetResourcePolicyInput => KinesisResource::from_arn(resource_arn);
    PutResourcePolicyInput => KinesisResource::from_arn(resource_arn),
        |request| is_policy(&request.policy).then_some(()).ok_or_else(errors::invalid_policy);
}

fn is_policy(text: &str) -> bool {
    text.len() <= BYTES_MAX && CompiledPolicy::parse("", text, PolicyKind::Resource).is_ok()
}

impl From<Option<String>> for GetResourcePolicyOutput {
    /// Without a policy, AWS answers an empty object.
    fn from(policy: Option<String>) -> GetResourcePolicyOutput {
        GetResourcePolicyOutput { policy: policy.unwrap_or_else(|| "{}".to_owned()) }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::OnResource;
    use crate::example::{input, rejection, stream};

    #[test]
    fn a_policy_is_an_object_with_statements() {
        let put = |policy: &str| json!({ "ResourceARN": stream("s"), "Policy": policy });
        let policy = r#"{ "Statement": [{ "Effect": "Allow", "Principal": "*", "Action": "*" }] }"#;
        assert_eq!(
            input::<OnResource<PutResourcePolicyInput>>(put(policy)).unwrap().request.policy,
            policy
        );
        let long = format!("{policy}{}", " ".repeat(BYTES_MAX));
        for text in [
            "",
            "x",
            "[]",
            "{}",
            r#"{"Statement":[]}"#,
            r#"{"Statement":[1]}"#,
            r#"{"Statement":[{"Effect":"Allow"}]}"#,
            &long,
        ] {
            let rejected = errors::invalid_policy().to_string();
            assert_eq!(
                rejection::<OnResource<PutResourcePolicyInput>>(put(text)),
                rejected,
                "{text}"
            );
        }
        let message = rejection::<OnResource<PutResourcePolicyInput>>(json!({}));
        for text in ["null at 'policy'", "null at 'resourceARN'"] {
            assert!(message.contains(text), "{message}");
        }
    }
}
