//! Values of flags that several commands have.

use clap::Args;
use serde_json::{Map, Value, json};

/// A message's body and attributes.
#[derive(Args, Debug)]
pub struct Content {
    /// The message's body.
    pub(crate) body: String,
    /// A message attribute. Its type is String, unless you write NAME:Number=VALUE or
    /// NAME:String.Array=VALUE. Can be repeated.
    #[arg(long = "attribute", value_name = "NAME=VALUE", value_parser = pair)]
    attributes: Vec<(String, String)>,
}

impl Content {
    pub(crate) fn attributes(&self) -> Value {
        Value::from_iter(self.attributes.iter().map(|(name, value)| {
            let (name, kind) = name.split_once(':').unwrap_or((name, "String"));
            (name, json!({ "DataType": kind, "StringValue": value }))
        }))
    }
}

/// A message to send or publish.
#[derive(Args, Debug)]
pub struct Outgoing {
    #[command(flatten)]
    content: Content,
    /// The message group id, which FIFO queues and topics require.
    #[arg(long)]
    group: Option<String>,
    /// The deduplication id, for FIFO queues and topics without content-based deduplication.
    #[arg(long)]
    deduplication_id: Option<String>,
}

impl Outgoing {
    /// The members that SendMessage and Publish share. They differ in the name of the `body`.
    pub(crate) fn input(&self, body: &str) -> Value {
        json!({
            body: self.content.body,
            "MessageAttributes": self.content.attributes(),
            "MessageGroupId": self.group,
            "MessageDeduplicationId": self.deduplication_id,
        })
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
