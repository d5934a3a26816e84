//! Invariants of all replicas, from Raft and from the cluster's design. Each rule has a file that
//! cites its source, and a line in [`RAFT`]. Each service defines its own client-visible rules.

mod committed;
mod equal_states;
mod kept;
mod log_matching;
mod one_leader;
mod one_vote;
mod step;
mod violation;

pub(crate) use step::ReplicaStep;
pub(crate) use step::SafetyProperty;
pub use violation::Violation;

/// Makes a property that has seen nothing yet.
pub(crate) type PropertyFactory = fn() -> Box<dyn SafetyProperty>;

/// Rules of replicas' steps.
pub(crate) const RAFT: &[(&str, PropertyFactory)] = &[
    ("one leader a term", || Box::<one_leader::OneLeader>::default()),
    ("one vote a term", || Box::<one_vote::OneVote>::default()),
    ("log matching", || Box::<log_matching::LogMatching>::default()),
    ("committed entries", || Box::<committed::CommittedEntries>::default()),
    ("kept promises", || Box::<kept::DurableEntries>::default()),
    ("equal states", || Box::<equal_states::EqualStates>::default()),
];
