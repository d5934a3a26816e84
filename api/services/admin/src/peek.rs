//! Reading messages without receiving them.

use std::collections::BTreeMap;

structures! {
    /// The input of `PeekMessages`.
    #[serde(deny_unknown_fields)]
    struct Peek {
        /// A queue, a topic with an archive, or a stream.
        arn: String,
        shard_id?: String,
        /// These two bound `Message.Time`. The end is excluded.
        start_time?: u64,
        end_time?: u64,
        /// A message group, or a partition key.
        group?: String,
        state?: State,
        message_ids?: Vec<String>,
        contains?: String,
        /// Filter policies of SNS, as JSON text.
        body_filter?: String,
        attribute_filter?: String,
        /// These four select dead letters.
        source_arn?: String,
        cause?: String,
        dead_start_time?: u64,
        dead_end_time?: u64,
        /// Starts at the last arrival, and ends at the first.
        newest_first?: bool,
        /// From 1 to 1,000. The default is 50.
        limit?: u64,
        next_token?: String,
    }

    /// The output of `PeekMessages`.
    struct Page {
        messages: Vec<Message>,
        scanned: u64,
        /// Whether the scan reached its last message. If not, even an empty page has a next one.
        at_end: bool,
        /// At the end, it leads to messages that arrive later, except with `NewestFirst`.
        next_token: String,
    }

    /// A message or a record.
    struct Message {
        /// A message id, or a record's sequence number.
        id: String,
        /// Selects a queue's message during this stay in the queue.
        handle?: String,
        time: u64,
        body: String,
        /// The body is not text, and is given in base64.
        is_base64?: bool,
        /// Why there is no body, such as a disabled key.
        error?: String,
        /// What an SNS envelope or an aggregated record contains.
        unwrapped?: Unwrapped,
        attributes?: PeekedAttributes,
        group?: String,
        shard_id?: String,
        state?: State,
        visible_time?: u64,
        receive_count?: u64,
        dead_letter?: DeadLetter,
    }

    /// The value of a message attribute.
    #[serde(deny_unknown_fields)]
    struct Attribute {
        data_type: String,
        string_value?: String,
        /// In base64.
        binary_value?: String,
    }

    /// The bodies inside a message.
    struct Unwrapped {
        format: Format,
        bodies: Vec<String>,
    }

    /// Where a dead letter came from, and why.
    struct DeadLetter {
        source_arn: String,
        time?: u64,
        receive_count?: u64,
        cause: String,
        function_error?: FunctionError,
    }

    /// The last error of the function that a dead letter failed in.
    struct FunctionError {
        function_arn: String,
        message: String,
        /// Only for a mapping's error, which may concern a later message of the same queue.
        time?: u64,
    }
}

enumerations! {
    /// Whether a queue's message can be received.
    enum State { Visible, InFlight, Delayed }
    /// An SNS envelope, or an aggregated record of the Kinesis Producer Library.
    enum Format { Sns, Kpl }
}

/// Message attributes by name.
pub(crate) type PeekedAttributes = BTreeMap<String, Attribute>;

impl Peek {
    /// Whether the scan goes from the last arrival to the first.
    pub fn is_backwards(&self) -> bool {
        self.newest_first == Some(true)
    }

    /// The most messages that the page may have.
    pub fn limit(&self) -> usize {
        self.limit.unwrap_or(crate::LIMIT_DEFAULT) as usize
    }
}
