//! Dead letters, and changes to selected messages.

structures! {
    /// The output of `SummarizeDeadLetters`.
    struct DeadLetterSummary {
        /// Messages that were sent to the queue directly have only a count.
        groups: Vec<DeadLetterGroup>,
        next_token?: String,
    }

    /// Dead letters with the same source, cause and hour.
    struct DeadLetterGroup {
        source_arn?: String,
        cause?: String,
        hour_time?: u64,
        count: u64,
    }

    /// The input of `RedriveMessages`, `DeleteMessages` and `ReleaseMessages`.
    #[serde(deny_unknown_fields)]
    struct Selection {
        arn: String,
        /// Up to 100. A redrive can replace the body.
        messages: Vec<Selected>,
        dry_run?: bool,
        /// Only for a redrive.
        destination_arn?: String,
    }

    /// A message that a peek returned.
    #[serde(deny_unknown_fields)]
    struct Selected {
        handle: String,
        body?: String,
    }

    /// One receipt for each selected message, in their order.
    struct Receipts {
        receipts: Vec<Receipt>,
    }

    /// What happened to a message. A dry run says what would happen.
    struct Receipt {
        handle: String,
        outcome: Outcome,
        reason?: String,
        destination_arn?: String,
        /// The message's id at its destination.
        message_id?: String,
    }
}

enumerations! {
    /// The result for one selected message.
    enum Outcome { Gone, Moved, Deleted, Released, Rejected }
}
