//! What consumers do with received messages.

/// Which delivery of which message a receipt handle stands for.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Receipt {
    /// The message's sequence within the partition.
    #[prost(uint64, tag = "1")]
    pub sequence: u64,
    /// The number of the delivery: the message's receive count when it was handed out.
    #[prost(uint32, tag = "2")]
    pub delivery: u32,
}

/// Removes messages. Replies [`Outcomes`](super::Outcomes), one for each receipt.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Delete {
    /// The receipts.
    #[prost(message, repeated, tag = "1")]
    pub receipts: Vec<Receipt>,
}

/// Moves the end of invisibility. Replies [`Outcomes`](super::Outcomes), one for each entry.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ChangeVisibility {
    /// The changes.
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<VisibilityEntry>,
}

/// One change of visibility.
#[derive(Clone, PartialEq, prost::Message)]
pub struct VisibilityEntry {
    /// The delivery.
    #[prost(message, optional, tag = "1")]
    pub receipt: Option<Receipt>,
    /// Invisible for this long from now; 0 makes the message visible at once.
    #[prost(uint64, tag = "2")]
    pub visibility_ms: u64,
}
