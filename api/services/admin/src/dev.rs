//! The routes that only `millrace dev` has.

structures! {
    /// The reply to `GET /_millrace/dev`.
    struct DevState {
        nodes: Vec<DevNode>,
        /// The last 200 calls that failed, newest first.
        errors: Vec<FailedCall>,
        /// Only with `--demo`.
        demo?: Demo,
    }

    /// What the demonstration shop has counted since the last start or reset.
    struct Demo {
        /// An id that changes whenever the counts start again.
        run: String,
        region: String,
        /// An order counts once for each queue that must deliver it to the shop's consumers.
        acknowledged: u64,
        delivered: u64,
        /// This includes dead letters, and messages in a held group.
        pending: u64,
        /// These were older than their queue's retention period.
        expired: u64,
        /// No consumer got these, and no queue has them. It is absent without a recent check.
        lost?: u64,
        /// Why the check fails.
        obstacle?: String,
        duplicates: u64,
        has_function: bool,
        /// The payment that held its group was delivered again.
        is_released: bool,
        /// An order that had no postcode was shipped.
        is_repaired: bool,
        /// It is absent until a node is stopped.
        delivered_since_stop?: u64,
        /// Whether `Lost` would by now include what that stop has lost.
        is_checked_since_stop: bool,
    }

    /// One of the three nodes in the process.
    struct DevNode {
        id: u64,
        endpoint: String,
        running: bool,
    }

    /// A call that got an error.
    struct FailedCall {
        time: u64,
        service: String,
        operation: String,
        code: String,
        message: String,
    }
}
