//! Commands about the policy of a queue.

use super::records::ResourceKey;

/// Adds a statement to a queue's policy. Replies `Done` or a refusal.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AddPermission {
    /// The queue.
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// What the statement is called; no other one of the policy may be called so.
    #[prost(string, tag = "2")]
    pub label: String,
    /// Who may, 12 digits each.
    #[prost(string, repeated, tag = "3")]
    pub accounts: Vec<String>,
    /// What they may do: names of operations, or `*`.
    #[prost(string, repeated, tag = "4")]
    pub actions: Vec<String>,
    /// How many statements the policy may have then.
    #[prost(uint32, tag = "5")]
    pub statements_max: u32,
    /// How long it may be then.
    #[prost(uint32, tag = "6")]
    pub policy_bytes_max: u32,
}

/// Removes a statement of a queue's policy. Replies `Done` or a refusal.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RemovePermission {
    /// The queue.
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// What the statement is called.
    #[prost(string, tag = "2")]
    pub label: String,
}
