//! A topic's access policy and its data protection policy.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::types::AccountId;
use serde::Deserialize;

use crate::errors::invalid;
use crate::topic_arn::TopicRef;
use crate::{policy, wire};

/// `AddPermission`. It lets accounts do things with a topic, by a statement in the topic's policy.
pub mod add_permission {
    use super::*;

    /// AWS documents no bound for a topic's labels. This is the bound of a statement id in Lambda,
    /// and above the 80 characters of SQS.
    const LABEL_LENGTH_MAX: usize = 100;

    /// The permission to add to a topic.
    #[derive(Debug)]
    pub struct Input {
        pub topic: TopicRef,
        /// The permission's label.
        pub label: String,
        /// The accounts that get access, at least one.
        pub accounts: Vec<AccountId>,
        /// The granted operation names, at least one.
        pub actions: Vec<String>,
    }

    #[derive(Debug, Deserialize)]
    pub struct Wire {
        #[serde(rename = "TopicArn")]
        topic_arn: Option<String>,
        #[serde(rename = "Label")]
        label: Option<String>,
        #[serde(rename = "AWSAccountId")]
        accounts: Option<Vec<String>>,
        #[serde(rename = "ActionName")]
        actions: Option<Vec<String>>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let topic = wire::topic(wire.topic_arn, caller)?;
            let label = wire::required(wire.label, "label")?;
            if label.chars().count() > LABEL_LENGTH_MAX {
                return Err(invalid(format_args!(
                    "Label must not be longer than {LABEL_LENGTH_MAX} characters"
                )));
            }
            let accounts = wire::required(wire.accounts, "aWSAccountId")?;
            let actions = wire::required(wire.actions, "actionName")?;
            let accounts: Option<Vec<AccountId>> =
                accounts.iter().map(|account| AccountId::parse(account)).collect();
            let accounts = accounts.filter(|accounts| !accounts.is_empty());
            if actions.is_empty() || !actions.iter().all(|action| policy::is_action(action)) {
                return Err(invalid(policy::OUT_OF_SCOPE));
            }
            Ok(Input {
                topic,
                label,
                accounts: accounts.ok_or_else(|| invalid("A provided account ID is not valid"))?,
                actions,
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.topic.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `RemovePermission`.
pub mod remove_permission {
    use super::*;

    /// The permission to remove. It need not exist.
    #[derive(Debug)]
    pub struct Input {
        pub topic: TopicRef,
        /// The permission's label.
        pub label: String,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        topic_arn: Option<String>,
        label: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input {
                topic: wire::topic(wire.topic_arn, caller)?,
                label: wire::required(wire.label, "label")?,
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.topic.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `PutDataProtectionPolicy`.
pub mod put_data_protection_policy {
    use super::*;

    /// A call with an empty policy. Any other policy is rejected.
    #[derive(Debug)]
    pub struct Input {
        pub topic: TopicRef,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        resource_arn: Option<String>,
        data_protection_policy: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let topic = wire::resource(wire.resource_arn, caller)?;
            let policy = wire::required(wire.data_protection_policy, "dataProtectionPolicy")?;
            wire::reject_data_protection(&policy)?;
            Ok(Input { topic })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.topic.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `GetDataProtectionPolicy`.
pub mod get_data_protection_policy {
    pub use crate::list_tags_for_resource::Input;

    /// No topic has a policy.
    pub type Output = crate::Done;
}
