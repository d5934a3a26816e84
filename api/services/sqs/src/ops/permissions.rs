//! Statements in a queue's policy.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, invalid_value, missing_parameter};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::types::AccountId;
use serde::Deserialize;

use crate::queue_url::QueueRef;
use crate::{errors, wire};

/// `AddPermission`. It lets accounts do things with a queue, by a statement in the queue's policy.
pub mod add_permission {
    use super::*;

    const ACTIONS_MAX: usize = 7;
    /// The quota for a whole policy, which also bounds one statement.
    const ACCOUNTS_MAX: usize = 50;
    const LABEL_LENGTH_MAX: usize = 80;

    /// The grantable actions. A batch operation is granted through its single-message action.
    const GRANTABLE: [&str; 9] = [
        "*",
        "ChangeMessageVisibility",
        "DeleteMessage",
        "GetQueueAttributes",
        "GetQueueUrl",
        "ListDeadLetterSourceQueues",
        "PurgeQueue",
        "ReceiveMessage",
        "SendMessage",
    ];
    /// Owner-only actions, to which cross-account permissions do not apply.
    const FOR_OWNERS: [&str; 12] = [
        "AddPermission",
        "CancelMessageMoveTask",
        "CreateQueue",
        "DeleteQueue",
        "ListMessageMoveTasks",
        "ListQueueTags",
        "ListQueues",
        "RemovePermission",
        "SetQueueAttributes",
        "StartMessageMoveTask",
        "TagQueue",
        "UntagQueue",
    ];

    /// The permission to add to a queue.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
        /// The permission's label.
        pub label: String,
        /// The accounts that get access, at least one.
        pub accounts: Vec<AccountId>,
        /// The granted actions, at least one: operation names or `*`.
        pub actions: Vec<String>,
    }

    #[derive(Debug, Deserialize)]
    pub struct Wire {
        #[serde(rename = "QueueUrl")]
        queue_url: Option<String>,
        #[serde(rename = "Label")]
        label: Option<String>,
        #[serde(rename = "AWSAccountIds")]
        accounts: Option<Vec<String>>,
        #[serde(rename = "Actions")]
        actions: Option<Vec<String>>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let queue = wire::queue(wire.queue_url, caller)?;
            let label = check_label(wire.label)?;
            let accounts = wire.accounts.ok_or_else(|| missing_parameter("AWSAccountIds"))?;
            let actions = wire.actions.filter(|actions| !actions.is_empty());
            let actions = actions.ok_or_else(|| missing_parameter("Actions"))?;
            Ok(Input {
                queue,
                label,
                accounts: check_accounts(&accounts)?,
                actions: check_actions(actions)?,
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.queue.arn())
        }
    }

    fn check_label(label: Option<String>) -> Result<String, ApiError> {
        let label = wire::required(label, "Label")?;
        let mut characters = label.bytes();
        let valid = characters.all(|b| b.is_ascii_alphanumeric() || b == b'_' || b == b'-');
        if !valid || label.len() > LABEL_LENGTH_MAX {
            let reason = "Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length.";
            return Err(invalid_value(label, "Label", reason));
        }
        Ok(label)
    }

    fn check_accounts(accounts: &[String]) -> Result<Vec<AccountId>, ApiError> {
        if accounts.len() > ACCOUNTS_MAX {
            return Err(errors::too_much_in_policy("PrincipalIds", accounts.len(), ACCOUNTS_MAX));
        }
        let parsed: Option<Vec<AccountId>> =
            accounts.iter().map(|id| AccountId::parse(id)).collect();
        parsed.filter(|accounts| !accounts.is_empty()).ok_or_else(|| {
            let accounts = format!("[{}]", accounts.join(", "));
            invalid_value(accounts, "PrincipalId", "Unable to verify.")
        })
    }

    fn check_actions(actions: Vec<String>) -> Result<Vec<String>, ApiError> {
        if actions.len() > ACTIONS_MAX {
            return Err(errors::too_much_in_policy("Actions", actions.len(), ACTIONS_MAX));
        }
        let unknown = actions.iter().find(|action| !GRANTABLE.contains(&action.as_str()));
        let Some(action) = unknown else {
            return Ok(actions);
        };
        let in_full = format!("SQS:{action}");
        Err(if FOR_OWNERS.contains(&action.as_str()) {
            let reason = "Only the queue owner is allowed to invoke this action.";
            invalid_value(in_full, "ActionName", reason)
        } else {
            errors::unknown_action(in_full)
        })
    }

    pub type Output = crate::Done;
}

/// `RemovePermission`.
pub mod remove_permission {
    use super::*;

    /// The permission to remove.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
        /// The permission's label. It is only checked against the queue's policy.
        pub label: String,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        queue_url: Option<String>,
        label: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input {
                queue: wire::queue(wire.queue_url, caller)?,
                label: wire::required(wire.label, "Label")?,
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.queue.arn())
        }
    }

    pub type Output = crate::Done;
}
