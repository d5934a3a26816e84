//! Commands about the tags of a resource.

use std::collections::BTreeMap;

use super::records::ResourceKey;

/// Gives tags, or new values to tags that are there. Replies `Done` or a refusal.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TagResource {
    /// The resource.
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// Tags by key.
    #[prost(btree_map = "string, string", tag = "2")]
    pub tags: BTreeMap<String, String>,
    /// How many tags the resource may have then.
    #[prost(uint32, tag = "3")]
    pub tags_max: u32,
}

/// Takes tags away. Replies `Done`, whether there were such tags or not, or a refusal.
#[derive(Clone, PartialEq, prost::Message)]
pub struct UntagResource {
    /// The resource.
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// The tags' keys.
    #[prost(string, repeated, tag = "2")]
    pub tag_keys: Vec<String>,
}
