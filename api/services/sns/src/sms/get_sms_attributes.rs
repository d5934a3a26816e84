//! `GetSMSAttributes`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::super::topic_attributes::Map;
use super::sms_attributes::{SPEND_LIMIT, SmsSettings};

/// Which attributes of the caller's account to get.
#[derive(Debug)]
pub struct Input {
    /// Their names. Without any, all of them.
    pub names: Vec<String>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
pub struct Wire {
    attributes: Option<Names>,
}

/// A list that is written out as a structure, because the output has a map of the same name.
#[derive(Debug, Default, Deserialize)]
struct Names {
    #[serde(default)]
    member: Vec<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            names: wire.attributes.unwrap_or_default().member,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// The attributes that are set, and the spend limit that applies.
#[derive(Debug, Serialize)]
pub struct Output {
    attributes: Map,
}

impl Output {
    /// Chooses from all attributes of the account.
    pub fn new(input: &Input, mut attributes: Map) -> Output {
        let limit = SmsSettings::of(&attributes).spend_limit_usd;
        attributes.insert(SPEND_LIMIT.to_owned(), limit.to_string());
        attributes.retain(|name, _| input.names.is_empty() || input.names.contains(name));
        Output { attributes }
    }
}
