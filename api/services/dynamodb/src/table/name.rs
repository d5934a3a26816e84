//! Tables as requests name them: by a name, or by an ARN.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::types::{AccountId, Region};

use crate::errors::{self, missing, violation};

/// The prefix of a table's name in its ARN.
const PREFIX: &str = "table/";

/// A table, which need not exist.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TableRef {
    /// The table's region.
    pub region: Region,
    /// The table's owner.
    pub account: AccountId,
    /// `table/` and its name, as its ARN has it.
    resource: String,
}

impl TableRef {
    /// The caller's own table of a valid name.
    pub fn own(caller: &Caller, name: &str) -> TableRef {
        TableRef {
            region: caller.region.clone(),
            account: caller.account.clone(),
            resource: format!("{PREFIX}{name}"),
        }
    }

    /// Reads the member `TableName`, which may be an ARN.
    pub(crate) fn read(text: Option<String>, caller: &Caller) -> Result<TableRef, ApiError> {
        let text = text.ok_or_else(|| missing("tableName"))?;
        if text.starts_with("arn:") {
            TableRef::of_arn(&text)
        } else {
            check_name("tableName", &text)?;
            Ok(TableRef::own(caller, &text))
        }
    }

    /// Reads the ARN of a table.
    pub(crate) fn of_arn(text: &str) -> Result<TableRef, ApiError> {
        let read = Arn::parse(text).filter(|arn| arn.service == "dynamodb").and_then(|arn| {
            let name = arn.resource.strip_prefix(PREFIX)?;
            check_name("tableName", name).ok()?;
            Some(TableRef {
                region: Region::parse(arn.region)?,
                account: AccountId::parse(arn.account)?,
                resource: arn.resource.to_owned(),
            })
        });
        read.ok_or_else(|| errors::invalid(format!("Invalid TableArn: {text}")))
    }

    /// Its name.
    pub fn name(&self) -> &str {
        &self.resource[PREFIX.len()..]
    }

    /// Its ARN.
    pub fn arn(&self) -> Arn<'_> {
        Arn::new("dynamodb", self.region.as_str(), self.account.as_str(), &self.resource)
    }
}

/// Checks the name of a table or an index: 3 to 255 letters, digits, `_`, `-` and `.`.
pub(super) fn check_name(member: &str, name: &str) -> Result<(), ApiError> {
    let error = |rule: &str| Err(violation(name, member, rule));
    let is_valid = |byte: u8| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte);
    match name.len() {
        0..3 => error("have length greater than or equal to 3"),
        256.. => error("have length less than or equal to 255"),
        _ if !name.bytes().all(is_valid) => {
            error("satisfy regular expression pattern: [a-zA-Z0-9_.-]+")
        }
        _ => Ok(()),
    }
}
