//! The replicated state machines and their commands.
//!
//! Machines are pure: no clock, randomness, I/O or `async`, and no dependence on hash order.
//! Replicas that applied the same entries have identical rows.
//!
//! A machine applies a [`Batch`] and returns one [`Reply`] per command. It knows nothing of Raft or
//! storage, and exports its state as [`Row`]s. A *cut* takes the rows that changed since the
//! previous cut, for a checkpoint.

use std::any::Any;
use std::collections::BTreeSet;

use bytes::Bytes;
use raft_types::Millis;

use command::Batch;
use feature_level::Level;
use kind::Kind;

mod base;
pub mod catalog;
pub mod command;
pub mod events;
pub mod feature_level;
pub mod items;
mod kind;
mod log_policy;
mod parked;
pub mod queue;
mod reply;
mod scan;
pub mod series;
pub mod shard;
pub mod tables;
pub mod topic;
pub mod video;
mod wake;

pub use base::chunk::{Bits, Chunk, ChunkWriter};
pub use base::garbage::Garbage;
pub use base::message_row::MessageRow;
pub use base::origin::{LogEntry, Origin, Piece};
pub use base::payload::Stored;
pub use base::row;
pub use base::row::{DeferredRows, Delta, LoadError, Row, RowValue};
pub use base::run::Run;
pub use base::skip::Skip;
pub use base::summary::ChunkSummary;
pub use base::tier;
pub use base::window::WindowStats;
pub use kind::MachineKind;
pub use log_policy::LogPolicy;
pub use parked::ParkedMessages;
pub use reply::{Answer, AnswerMessage, FromFiles, PendingReply, Reply};
pub use scan::{Position, ScanCursor};
pub use wake::Wake;

/// The state of one replica of one group, of whatever kind.
pub struct Machine(Box<dyn StateMachine>);

impl Machine {
    /// An empty machine.
    pub fn new(kind: MachineKind) -> Machine {
        Machine((Kind::of(kind).new)())
    }

    /// The time of the last batch that it applied.
    #[inline]
    pub fn now(&self) -> Millis {
        self.0.now()
    }

    /// The machine's kind.
    #[inline]
    pub fn kind(&self) -> MachineKind {
        self.0.kind()
    }

    /// The feature level that it follows, and that reading its rows requires.
    #[inline]
    pub fn level(&self) -> Level {
        self.0.level()
    }

    /// What it needs from its log. Constant time.
    pub fn log_policy(&self) -> LogPolicy {
        self.0.log_policy()
    }

    /// The queue partition, if it is one.
    #[inline]
    pub fn as_queue(&self) -> Option<&queue::Queue> {
        self.downcast()
    }

    /// The topic, if it is one.
    #[inline]
    pub fn as_topic(&self) -> Option<&topic::Topic> {
        self.downcast()
    }

    /// The item store, if it is one.
    #[inline]
    pub fn as_items(&self) -> Option<&items::Items> {
        self.downcast()
    }

    /// The shard, if it is one.
    #[inline]
    pub fn as_shard(&self) -> Option<&shard::Shard> {
        self.downcast()
    }

    /// The group of S3 events, if it is one.
    #[inline]
    pub fn as_events(&self) -> Option<&events::Events> {
        self.downcast()
    }

    /// The partition of time series, if it is one.
    #[inline]
    pub fn as_series(&self) -> Option<&series::Series> {
        self.downcast()
    }

    /// The video stream, if it is one.
    #[inline]
    pub fn as_video(&self) -> Option<&video::Video> {
        self.downcast()
    }

    /// The catalog, if it is one.
    #[inline]
    pub fn as_catalog(&self) -> Option<&catalog::Catalog> {
        self.downcast()
    }

    fn downcast<M: StateMachine>(&self) -> Option<&M> {
        let machine: &dyn Any = &*self.0;
        machine.downcast_ref()
    }

    /// A summary of its messages, if the group may be parked at `now`. `None` if it still has work,
    /// such as messages for other groups.
    pub fn parked_messages(&self, now: Millis) -> Option<ParkedMessages> {
        let mut messages = self.0.parked_messages(now)?;
        let oldest = self.candidates().and_then(|mut blocks| blocks.next());
        messages.untiered_ms = oldest.map_or(0, |(block, _)| block.newest_ms);
        Some(messages)
    }

    /// Applies a batch, and returns one reply per command, in order. An undecodable command changes
    /// nothing and gets [`Reply::Unintelligible`].
    pub fn apply(&mut self, batch: &Batch) -> Vec<Reply> {
        self.0.apply(batch)
    }

    /// Names the entry that the next batch was decoded from. Blocks then know their [`Origin`].
    pub fn trace(&mut self, entry: LogEntry) {
        self.0.trace(entry);
    }

    /// Raises every counter whose numbers other groups or clients remember, after a recovery.
    pub fn skip_numbers(&mut self, skip: Skip) {
        self.0.skip_numbers(skip);
    }

    /// Takes the changes since the last cut. The cost is proportional to the changes, and no bodies
    /// are copied.
    pub fn take_delta(&mut self) -> Delta {
        let (delta, later) = self.cut();
        later.add_to(delta)
    }

    /// Takes about `rows_max` changed rows; `None` once [`Machine::cut`] should take the rest.
    /// [`Delta::of_portions`] merges them. A row that changes again appears in a later portion.
    pub fn cut_some(&mut self, rows_max: usize) -> Option<Delta> {
        self.0.cut_some(rows_max)
    }

    /// Like [`Machine::take_delta`], but defers rows that are slow to build, such as cached replies
    /// after a purge.
    pub fn cut(&mut self) -> (Delta, DeferredRows) {
        self.0.cut()
    }

    /// The whole state, sorted by key. Copies no bodies.
    pub fn rows(&self) -> Vec<Row> {
        self.0.rows()
    }

    /// Begins to read the state in parts.
    pub fn scan(&self) -> ScanCursor {
        self.0.scan()
    }

    /// The next rows of a scan: about `bytes_max`, at least one, and none at the end. They are the
    /// last cut's rows in their current state. Entries may be applied in between; their changes are
    /// in the next delta.
    pub fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<Row> {
        self.0.next_rows(cursor, bytes_max)
    }

    /// About `bytes_max` of the current rows from `at` on, and the next slice's position if there
    /// is one. Replicas that applied the same entries return the same slice.
    pub fn slice(&self, at: Position, bytes_max: usize) -> (Vec<Row>, Option<Position>) {
        let mut cursor = self.scan();
        cursor.go_to(at);
        let rows = self.next_rows(&mut cursor, bytes_max);
        (rows, cursor.position())
    }

    /// Builds a machine from keys and encoded values, in any order. Its next delta is relative to
    /// them.
    pub fn load(
        kind: MachineKind,
        rows: impl IntoIterator<Item = (Bytes, Bytes)>,
    ) -> Result<Machine, LoadError> {
        Machine::load_with(kind, rows, Vec::new())
    }

    /// Like [`Machine::load`], with chunks of payloads in files.
    pub fn load_with(
        kind: MachineKind,
        rows: impl IntoIterator<Item = (Bytes, Bytes)>,
        chunks: Vec<Chunk>,
    ) -> Result<Machine, LoadError> {
        let load = Kind::of(kind).load;
        load(&mut rows.into_iter(), chunks).map(Machine)
    }

    /// Evicts payloads that a checkpoint has written to files, except those of the first `front`
    /// sequences.
    pub fn release(&mut self, stored: Vec<(u64, Stored)>, front: u64) {
        self.0.release(stored, front);
    }

    /// Takes removed data, which the caller should drop in the background.
    #[inline]
    pub fn take_garbage(&mut self) -> Option<Garbage> {
        self.0.take_garbage()
    }

    /// Takes the wakes of the entries applied since the last call.
    #[inline]
    pub fn take_wakes(&mut self) -> BTreeSet<Wake> {
        self.0.take_wakes()
    }

    /// The usage of its idempotency window.
    pub fn remembered(&self) -> WindowStats {
        self.0.remembered()
    }

    /// Whether a command would store more data. Such commands are throttled when nodes are short of
    /// room; all others go on. A retry whose reply is remembered adds nothing.
    #[inline]
    pub fn adds_bytes(&self, command: &Bytes) -> bool {
        self.0.adds_bytes(command)
    }

    /// Whether a command that adds no bytes would cache a new reply, and clients can repeat it at
    /// any rate. Such commands are throttled last, when cached replies alone fill the memory.
    pub fn adds_reply(&self, command: &Bytes) -> bool {
        self.0.adds_reply(command)
    }

    /// Whether clients repeat a throttled write in a new call, which is not recognised as a retry.
    pub fn is_throttling_final(&self) -> bool {
        self.0.is_throttling_final()
    }

    /// Whether the next command would drop blocks that are beyond the retention at `now`.
    pub fn has_expired_blocks(&self, now: Millis) -> bool {
        self.0.has_expired_blocks(now)
    }

    /// A command that only drops expired blocks. `None` for a kind that does not expire by block.
    pub fn expire_command(&self) -> Option<Bytes> {
        self.0.expire_command()
    }

    /// The approximate bytes of client data, in memory or in files. Constant time.
    pub fn stored_bytes(&self) -> u64 {
        self.0.stored_bytes()
    }

    /// The approximate bytes of its messages, in memory or in files; 0 for the catalog. Constant
    /// time.
    pub fn message_bytes(&self) -> u64 {
        self.0.message_bytes()
    }

    /// Its approximate memory, including cached replies. Constant time.
    pub fn memory_bytes(&self) -> u64 {
        self.0.memory_bytes()
    }

    /// A checksum over all rows: equal on replicas that applied the same entries.
    pub fn digest(&self) -> u64 {
        base::row::digest(&self.rows())
    }
}

/// The state of one replica. [`Machine`] documents each function.
trait StateMachine: Any + Send + Sync {
    fn kind(&self) -> MachineKind;
    fn now(&self) -> Millis;
    fn level(&self) -> Level;
    fn apply(&mut self, batch: &Batch) -> Vec<Reply>;
    fn cut(&mut self) -> (Delta, DeferredRows);
    fn rows(&self) -> Vec<Row>;
    fn scan(&self) -> ScanCursor;
    fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<Row>;
    fn remembered(&self) -> WindowStats;
    fn parked_messages(&self, now: Millis) -> Option<ParkedMessages>;

    /// Has no default, so that no kind escapes admission. Match the operations without a wildcard.
    fn adds_bytes(&self, command: &Bytes) -> bool;
    fn stored_bytes(&self) -> u64;

    /// This has no default: a kind that reused a number after a recovery would lose data silently.
    fn skip_numbers(&mut self, skip: Skip);

    /// For kinds whose payloads go to files.
    fn log_policy(&self) -> LogPolicy {
        LogPolicy::default()
    }

    /// For kinds that cache the replies of commands that add no bytes.
    fn adds_reply(&self, _command: &Bytes) -> bool {
        false
    }

    /// For kinds whose blocks may stay in the log.
    fn trace(&mut self, _entry: LogEntry) {}

    /// For kinds that leave something to do that no command does.
    fn take_wakes(&mut self) -> BTreeSet<Wake> {
        BTreeSet::new()
    }

    /// For kinds whose changes may be too many for one cut.
    fn cut_some(&mut self, _rows_max: usize) -> Option<Delta> {
        None
    }

    /// For kinds whose payloads go to files.
    fn release(&mut self, _stored: Vec<(u64, Stored)>, _front: u64) {}

    /// For kinds whose blocks may go to a bucket.
    fn tiered(&self) -> Option<&dyn tier::Tiered> {
        None
    }

    /// For kinds that drop much at a time.
    fn take_garbage(&mut self) -> Option<Garbage> {
        None
    }

    /// For kinds whose states grow large.
    fn message_bytes(&self) -> u64 {
        0
    }

    /// It has no default: a node throttles by this number, so every kind must count.
    fn memory_bytes(&self) -> u64;

    /// A kind overrides this if its service reports throttling for each record of a call.
    fn is_throttling_final(&self) -> bool {
        false
    }

    /// A kind that expires whole blocks overrides this and `expire_command`.
    fn has_expired_blocks(&self, _now: Millis) -> bool {
        false
    }

    fn expire_command(&self) -> Option<Bytes> {
        None
    }
}
