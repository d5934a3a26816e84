//! Deliberate bugs, which prove that the simulation would find real ones.
//!
//! Each bug is one `if planted(..)` at the place where it could occur. A test plants one, and
//! expects the simulation's checkers to fail.
//!
//! The bugs exist only where this crate has debug assertions: in the profiles `dev` and `sim`. In
//! `release`, `planted` is a constant, and the bugs are compiled out. A Cargo feature would make
//! the tests build every crate a second time.

use std::cell::Cell;
use std::sync::OnceLock;

/// A bug that can be planted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PlantedBug {
    /// The log reports a batch durable before it is synced; the next batch's sync makes up for it.
    AckBeforeSync,
    /// The log reports entries durable while they are still queued for its writer.
    AckBeforeWrite,
    /// A batch that contains only votes is not synced.
    VoteUnsynced,
    /// A commit hint can become durable before the entry that it names, and recovery trusts it.
    HintAhead,
    /// Recovery assumes that what it reads is durable, although it may be only in the page cache.
    CacheTrusted,
    /// A corrupt batch in the middle of the log is treated as a torn tail, and the rest is dropped.
    RotAsTornTail,
    /// A restarted leader continues in its old term.
    LeaderRestored,
    /// A leader answers reads without confirming that it still leads.
    StaleRead,
    /// The idempotency window is not loaded from a checkpoint.
    WindowForgotten,
    /// Messages in flight become visible when they are loaded from a checkpoint.
    InFlightForgotten,
    /// A message that was deleted stays in the checkpoint.
    DeleteNotSaved,
    /// A checkpoint's header names an earlier entry than its rows reflect, so some entries are
    /// applied twice.
    HeaderBehindRows,
    /// A machine draws its own random numbers.
    OwnRandomness,
    /// A FIFO queue delivers a message although an earlier one of its message group is in flight.
    GroupUnlocked,
    /// A longer visibility timeout is acknowledged, but not set.
    ExtensionIgnored,
    /// A new queue gets the group number of a deleted one.
    GroupReused,
    /// A node ignores the SDK's invocation id, so each retry takes effect again.
    KeyForgotten,
    /// A queue forgets which messages from another group it has already accepted.
    ArrivalForgotten,
    /// A FIFO queue forgets receive attempt ids.
    AttemptForgotten,
    /// A repeated receive is answered from the state while the first one is in the log.
    AttemptOvertaken,
    /// An item is written without checking its version.
    VersionUnchecked,
    /// A standard queue treats every tenant as quiet.
    NoiseUnheard,
    /// A message that was deleted stays in its chunk of payloads.
    DeletedInChunk,
    /// A move task is reported as ended before the partition has committed its last command.
    MoveUnclosed,
    /// A retry skips the partition that the call had before the queue grew.
    GrowthUnnoticed,
    /// A snapshot misses the changes made while it is sent.
    TransferUnfollowed,
    /// The dead letters of one message group go to several partitions.
    GroupScattered,
    /// A queue's machine panics when a message with the body [`POISON`] is sent, and the catalog's
    /// when a queue with the name [`POISON_QUEUE`] is created.
    PoisonPanics,
    /// A leader stamps its own clock's time instead of the cluster's.
    ClockTrusted,
    /// The level rises before all nodes support it, and entries do not record it.
    LevelTooEarly,
    /// A parked replica does not reopen for Raft messages from other replicas.
    WakeUnheard,
    /// A leader relies on a lease that a follower granted in an ended epoch.
    EpochIgnored,
    /// A replica that granted a lease does not notice that the leader's node is gone.
    SilenceUnheard,
    /// A topic marks subscribers that missed a round as up to date.
    LateForgotten,
    /// A topic's leader does not notice that a subscription has ended.
    EndUnnoticed,
    /// A new subscriber gets messages that were published before it subscribed.
    SubscribedTooEarly,
    /// A topic's leader does not notice that a filter policy has changed.
    FilterKept,
    /// A topic publishes each attempt of a call.
    PublishForgotten,
    /// A FIFO topic does not know which deduplication ids it has seen.
    DuplicatePublished,
    /// The messages of one group go from a topic to several partitions of a queue.
    PublishedScattered,
    /// A shard puts the records of each attempt at a call.
    RecordsPutAgain,
    /// A retry does not ask closed shards for the call's records.
    ParentUnasked,
    /// A child shard has the same creation second as its parent.
    ChildAsOld,
    /// A read that resumes within a sealed block skips a record.
    SealedSkipped,
    /// A reader that resumes after a record gets it again.
    ReadAgain,
    /// A shard subscription skips the first record after each event that it sends.
    RecordUnsent,
    /// A recovered group issues the numbers of its lost entries again.
    NumbersReused,
    /// A delivery stream begins a new flush instead of repeating the one that was interrupted.
    FlushForgotten,
    /// A write to a bucket raises no event if its node dies after the store has taken it.
    EventUnsettled,
    /// An alarm's change of state is stored without its notifications.
    AlarmUnannounced,
    /// A new leader runs a scaling action that the old one has already run.
    StepRepeated,
    /// A queue's gauge is published although one of its partitions has not reported.
    GaugePartial,
    /// A mapping deletes the messages that its function reported as failed.
    FailedDeleted,
    /// A mapping stores a position beyond a batch that has not finished.
    PositionAhead,
    /// A mapping reads a child shard before its parents have ended.
    ChildFirst,
    /// A selective redrive also takes a message that is already in the outbox.
    RedriveRepeated,
    /// A producer's retry is stored again after its shard was split or merged.
    ProducerForgotten,
    /// An application goes to another runner before the lease of the first has ended.
    LeaseCutShort,
    /// A fragment that a producer resends after a broken connection is stored again.
    FragmentStoredTwice,
    /// A fragment is acknowledged as persisted before it is closed.
    PersistedEarly,
    /// A damaged block is replaced by its neighbour.
    RepairMisplaced,
    /// Blocks leave the disks although their upload failed.
    TieredUnwritten,
    /// An object is deleted as an orphan although a group refers to it.
    LiveObjectDeleted,
    /// A replica truncates its log before a damaged entry, and takes part.
    LostEntryDropped,
    /// A start deletes the payload files and claims of a group whose other files are absent.
    AbsenceAsDeletion,
}

/// See [`PlantedBug::PoisonPanics`].
pub const POISON: &[u8] = b"poison: the machine panics on this message";

/// See [`PlantedBug::PoisonPanics`].
pub const POISON_QUEUE: &str = "the-catalog-panics-on-this-queue";

/// The bugs that the checkers must find. [`PlantedBug::PoisonPanics`] is not listed: nodes must
/// survive it.
pub const BUGS: &[PlantedBug] = &[
    PlantedBug::AckBeforeSync,
    PlantedBug::AckBeforeWrite,
    PlantedBug::VoteUnsynced,
    PlantedBug::HintAhead,
    PlantedBug::CacheTrusted,
    PlantedBug::RotAsTornTail,
    PlantedBug::LeaderRestored,
    PlantedBug::StaleRead,
    PlantedBug::WindowForgotten,
    PlantedBug::InFlightForgotten,
    PlantedBug::DeleteNotSaved,
    PlantedBug::HeaderBehindRows,
    PlantedBug::OwnRandomness,
    PlantedBug::GroupUnlocked,
    PlantedBug::ExtensionIgnored,
    PlantedBug::GroupReused,
    PlantedBug::KeyForgotten,
    PlantedBug::ArrivalForgotten,
    PlantedBug::AttemptForgotten,
    PlantedBug::AttemptOvertaken,
    PlantedBug::VersionUnchecked,
    PlantedBug::NoiseUnheard,
    PlantedBug::DeletedInChunk,
    PlantedBug::MoveUnclosed,
    PlantedBug::GrowthUnnoticed,
    PlantedBug::TransferUnfollowed,
    PlantedBug::GroupScattered,
    PlantedBug::ClockTrusted,
    PlantedBug::LevelTooEarly,
    PlantedBug::WakeUnheard,
    PlantedBug::EpochIgnored,
    PlantedBug::SilenceUnheard,
    PlantedBug::LateForgotten,
    PlantedBug::EndUnnoticed,
    PlantedBug::SubscribedTooEarly,
    PlantedBug::FilterKept,
    PlantedBug::PublishForgotten,
    PlantedBug::DuplicatePublished,
    PlantedBug::PublishedScattered,
    PlantedBug::RecordsPutAgain,
    PlantedBug::ParentUnasked,
    PlantedBug::ChildAsOld,
    PlantedBug::SealedSkipped,
    PlantedBug::ReadAgain,
    PlantedBug::RecordUnsent,
    PlantedBug::NumbersReused,
    PlantedBug::FlushForgotten,
    PlantedBug::EventUnsettled,
    PlantedBug::AlarmUnannounced,
    PlantedBug::StepRepeated,
    PlantedBug::GaugePartial,
    PlantedBug::FailedDeleted,
    PlantedBug::PositionAhead,
    PlantedBug::ChildFirst,
    PlantedBug::LeaseCutShort,
    PlantedBug::RedriveRepeated,
    PlantedBug::ProducerForgotten,
    PlantedBug::FragmentStoredTwice,
    PlantedBug::PersistedEarly,
    PlantedBug::RepairMisplaced,
    PlantedBug::TieredUnwritten,
    PlantedBug::LiveObjectDeleted,
    PlantedBug::LostEntryDropped,
    PlantedBug::AbsenceAsDeletion,
];

impl std::str::FromStr for PlantedBug {
    type Err = String;

    fn from_str(name: &str) -> Result<PlantedBug, String> {
        let bug = BUGS.iter().find(|bug| format!("{bug:?}") == name);
        bug.copied().ok_or_else(|| format!("there is no bug {name}, only {BUGS:?}"))
    }
}

/// Whether this build has the bugs. Without them, the functions below have no effect.
pub const AVAILABLE: bool = cfg!(debug_assertions);

/// The environment variable that plants [`PlantedBug::PoisonPanics`] in a whole process.
const POISON_VARIABLE: &str = "MILLRACE_POISON_PANICS";

thread_local! {
    static PLANTED: Cell<Option<PlantedBug>> = const { Cell::new(None) };
    static DRAWN: Cell<u64> = const { Cell::new(0) };
    static TINY_BLOCKS: Cell<bool> = const { Cell::new(false) };
}

/// Makes the shards on this thread seal tiny blocks, so that a short simulation has hundreds.
pub fn set_tiny_blocks(are_tiny: bool) {
    TINY_BLOCKS.set(are_tiny);
}

/// The size of a shard's full block on this thread.
#[inline(always)]
pub fn block_bytes(default_bytes: u64) -> u64 {
    if AVAILABLE && TINY_BLOCKS.get() { 2 << 10 } else { default_bytes }
}

/// Plants a bug on this thread, or clears it.
pub fn plant(bug: Option<PlantedBug>) {
    PLANTED.set(bug);
    DRAWN.set(0);
}

/// Whether this bug is planted on this thread, or in this process.
#[inline(always)]
pub fn planted(bug: PlantedBug) -> bool {
    AVAILABLE
        && (PLANTED.get() == Some(bug) || (bug == PlantedBug::PoisonPanics && is_in_process()))
}

/// Whether the environment plants it: for tests of the real binary.
fn is_in_process() -> bool {
    static PLANTED: OnceLock<bool> = OnceLock::new();
    *PLANTED.get_or_init(|| std::env::var_os(POISON_VARIABLE).is_some())
}

/// Returns a new number at each call. It stands for randomness that no correct machine may use.
pub fn draw() -> u64 {
    DRAWN.set(DRAWN.get() + 1);
    DRAWN.get()
}
