//! Statements in a queue's policy.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, invalid_value, missing_parameter};
use api_wire::sigv4::Caller;
use api_wire::types::AccountId;
use api_wire::validation::FromRequest;

use crate::generated::{AddPermissionInput, RemovePermissionInput};
use crate::queue_url::QueueRef;
use crate::{errors, wire};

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

/// A permission for other accounts, which becomes a statement of the queue's policy.
#[derive(Debug)]
pub struct AddQueuePermission {
    pub queue: QueueRef,
    /// The permission's label.
    pub label: String,
    /// The accounts that get access, at least one.
    pub accounts: Vec<AccountId>,
    /// The granted actions, at least one: operation names or `*`.
    pub actions: Vec<String>,
}

impl FromRequest for AddQueuePermission {
    type Request = AddPermissionInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let queue = wire::queue(request.queue_url, caller)?;
        let label = check_label(request.label)?;
        let accounts = request.aws_account_ids.ok_or_else(|| missing_parameter("AWSAccountIds"))?;
        let actions = request.actions.filter(|actions| !actions.is_empty());
        let actions = actions.ok_or_else(|| missing_parameter("Actions"))?;
        Ok(Self {
            queue,
            label,
            accounts: check_accounts(&accounts)?,
            actions: check_actions(actions)?,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

fn check_label(label: Option<String>) -> Result<String, ApiError> {
    let label = wire::required(label, "Label")?;
    let mut characters = label.bytes();
    let valid = characters.all(|b| b.is_ascii_alphanumeric() || b == b'_' || b == b'-');
    if !valid || label.len() > LABEL_LENGTH_MAX {
        let reason = "Can only include alphanumeric characters, hyphens, or underscores. \
                      1 to 80 in length.";
        return Err(invalid_value(label, "Label", reason));
    }
    Ok(label)
}

fn check_accounts(accounts: &[String]) -> Result<Vec<AccountId>, ApiError> {
    if accounts.len() > ACCOUNTS_MAX {
        return Err(errors::too_much_in_policy("PrincipalIds", accounts.len(), ACCOUNTS_MAX));
    }
    let parsed: Option<Vec<AccountId>> = accounts.iter().map(|id| AccountId::parse(id)).collect();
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

/// The permission to remove.
#[derive(Debug)]
pub struct RemoveQueuePermission {
    pub queue: QueueRef,
    /// The permission's label. It is only checked against the queue's policy.
    pub label: String,
}

impl FromRequest for RemoveQueuePermission {
    type Request = RemovePermissionInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        Ok(Self {
            queue: wire::queue(request.queue_url, caller)?,
            label: wire::required(request.label, "Label")?,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}
