//! Values of flags that several commands have.

use clap::Args;
use serde_json::{Map, Value, json};

use crate::payload::{InputPayloads, utf8};

/// A message's attributes.
#[derive(Args, Debug)]
pub struct OutgoingAttributes {
    /// A message attribute. Its type is String, unless you write NAME:Number=VALUE or
    /// NAME:String.Array=VALUE. Can be repeated.
    #[arg(long = "attribute", value_name = "NAME=VALUE", value_parser = pair)]
    attributes: Vec<(String, String)>,
}

impl OutgoingAttributes {
    pub(crate) fn to_json(&self) -> Value {
        Value::from_iter(self.attributes.iter().map(|(name, value)| {
            let (name, kind) = name.split_once(':').unwrap_or((name, "String"));
            (name, json!({ "DataType": kind, "StringValue": value }))
        }))
    }
}

/// A message to send or publish.
#[derive(Args, Debug)]
pub struct MessageFlags {
    #[command(flatten)]
    pub(crate) bodies: InputPayloads,
    #[command(flatten)]
    attributes: OutgoingAttributes,
    /// The message group id, which FIFO queues and topics require.
    #[arg(long)]
    group: Option<String>,
    /// The deduplication id, for FIFO queues and topics without content-based deduplication.
    #[arg(long, conflicts_with = "lines")]
    deduplication_id: Option<String>,
}

impl MessageFlags {
    /// The members that SendMessage and Publish share. They differ in the body's `member`.
    pub(crate) fn input(&self, member: &str, body: Vec<u8>) -> anyhow::Result<Value> {
        Ok(json!({
            member: utf8(body)?,
            "MessageAttributes": self.attributes.to_json(),
            "MessageGroupId": self.group,
            "MessageDeduplicationId": self.deduplication_id,
        }))
    }
}

pub(crate) fn pair(text: &str) -> Result<(String, String), &'static str> {
    let (name, value) = text.split_once('=').ok_or("expected NAME=VALUE")?;
    Ok((name.to_owned(), value.to_owned()))
}

/// A JSON object, or `@FILE` with one.
pub(crate) fn object(text: &str) -> anyhow::Result<Value> {
    let file = text.strip_prefix('@').map(std::fs::read_to_string).transpose()?;
    Ok(serde_json::from_str::<Map<_, _>>(file.as_deref().unwrap_or(text))?.into())
}
