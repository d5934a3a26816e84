//! The caller, the nodes and their journals.

use crate::Verdict;

structures! {
    /// The output of `GetSession`.
    struct Session {
        arn: String,
        account: String,
        auth: Auth,
        version: String,
        /// Whether this is `millrace dev`.
        dev: bool,
    }

    /// The output of `GetCluster`.
    struct Cluster {
        level: u64,
        groups: u64,
        parked_groups: u64,
        nodes: Vec<ClusterNode>,
        problems: Vec<Verdict>,
        moves: Vec<Move>,
    }

    /// A member of the cluster.
    struct ClusterNode {
        id: u64,
        address: String,
        zone?: String,
        /// Such as "ready", "not ready", "draining" or "unreachable".
        state: String,
        version?: String,
        replicas?: u64,
        leaders?: u64,
        disk_used_bytes?: u64,
        disk_total_bytes?: u64,
        certificates: Vec<Certificate>,
    }

    /// A certificate that a node uses.
    struct Certificate {
        name: String,
        expiry_time: u64,
    }

    /// A group whose replicas move to other nodes.
    struct Move {
        group: String,
        description: String,
    }

    /// The input of `ListEvents`.
    #[serde(deny_unknown_fields)]
    struct EventsInput {
        arn?: String,
        limit?: u64,
    }

    /// The output of `ListEvents`, newest first.
    struct Events {
        events: Vec<JournalEvent>,
    }

    /// An entry of a node's journal.
    struct JournalEvent {
        time: u64,
        node: u64,
        kind: String,
        text: String,
    }
}

enumerations! {
    /// The value of `--auth`.
    enum Auth { Off, Audit, Enforce }
}
