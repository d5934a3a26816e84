//! The replicated state machines, their commands, and the feature level of each command.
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
#[cfg(feature = "counter")]
mod counter;
pub mod feature_level;
pub mod items;
mod kind;
mod parked;
pub mod queue;
mod reply;
mod scan;
pub mod shard;
pub mod tables;
pub mod topic;
mod wake;

pub use base::chunk::{Bits, Chunk, ChunkWriter};
pub use base::garbage::Garbage;
pub use base::message_row::MessageRow;
pub use base::payload::Stored;
pub use base::row;
pub use base::row::{DeferredRows, Delta, LoadError, Row, RowValue};
pub use base::skip::Skip;
pub use base::window::WindowStats;
pub use kind::MachineKind;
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
    pub fn now(&self) -> Millis {
        self.0.now()
    }

    /// What it is a machine of.
    pub fn kind(&self) -> MachineKind {
        self.0.kind()
    }

    /// What it behaves by, and what it takes to read what it writes.
    pub fn level(&self) -> Level {
        self.0.level()
    }

    /// The queue partition, if it is one.
    pub fn as_queue(&self) -> Option<&queue::Queue> {
        self.downcast()
    }

    /// The topic, if it is one.
    pub fn as_topic(&self) -> Option<&topic::Topic> {
        self.downcast()
    }

    /// The items, if it has some.
    pub fn as_items(&self) -> Option<&items::Items> {
        self.downcast()
    }

    /// The shard, if it is one.
    pub fn as_shard(&self) -> Option<&shard::Shard> {
        self.downcast()
    }

    /// The catalog, if it is one.
    pub fn as_catalog(&self) -> Option<&catalog::Catalog> {
        self.downcast()
    }

    fn downcast<M: StateMachine>(&self) -> Option<&M> {
        let machine: &dyn Any = &*self.0;
        machine.downcast_ref()
    }

    /// Its messages, if its group may be parked at `now`: it has nothing for other groups, and
    /// time brings it nothing but messages that become too old. None if there is more to do.
    pub fn parked_messages(&self, now: Millis) -> Option<ParkedMessages> {
        self.0.parked_messages(now)
    }

    /// Applies a batch; one reply for each of its commands, in order. What cannot be decoded
    /// changes nothing and answers [`Reply::Unintelligible`].
    pub fn apply(&mut self, batch: &Batch) -> Vec<Reply> {
        self.0.apply(batch)
    }

    /// Raises every counter whose numbers other groups or clients remember, after a recovery.
    pub fn skip_numbers(&mut self, skip: Skip) {
        self.0.skip_numbers(skip);
    }

    /// What changed since the last call, or since the machine was made or loaded; marks all as
    /// clean. Costs as much as there are changes, and copies no bodies.
    pub fn take_delta(&mut self) -> Delta {
        let (delta, later) = self.cut();
        later.add_to(delta)
    }

    /// Rows of what changed since the last cut, about as many as that, as they are now; none if the
    /// rest is due. [`Machine::cut`] takes the rest, and all together are its delta:
    /// [`Delta::of_portions`]. What changes between the portions is in a later one.
    pub fn cut_some(&mut self, rows_max: usize) -> Option<Delta> {
        self.0.cut_some(rows_max)
    }

    /// The same as [`Machine::take_delta`] without rows that can be made later, as what is
    /// remembered of calls after a purge. They are as the state is now.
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

    /// The next part of what the last cut held, each row as it is by now, without those that are
    /// gone: rows of about `bytes_max` in all, one at least; none if that was all. Entries may be
    /// applied between parts. What they change is in the next delta.
    pub fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<Row> {
        self.0.next_rows(cursor, bytes_max)
    }

    /// A slice of the state as it is, from a place on: rows of about `bytes_max` in all, one at
    /// least if there are any; and where the next slice begins, none if this was the last one. The
    /// same on replicas that applied the same entries.
    pub fn slice(&self, at: Position, bytes_max: usize) -> (Vec<Row>, Option<Position>) {
        let mut cursor = self.scan();
        cursor.go_to(at);
        let rows = self.next_rows(&mut cursor, bytes_max);
        (rows, cursor.position())
    }

    /// Builds a machine from what [`Machine::rows`] gave, keys and encoded values, in any order.
    /// Its next delta is relative to these rows.
    pub fn load(
        kind: MachineKind,
        rows: impl IntoIterator<Item = (Bytes, Bytes)>,
    ) -> Result<Machine, LoadError> {
        Machine::load_with(kind, rows, Vec::new())
    }

    /// The same with messages whose payloads are in files.
    pub fn load_with(
        kind: MachineKind,
        rows: impl IntoIterator<Item = (Bytes, Bytes)>,
        chunks: Vec<Chunk>,
    ) -> Result<Machine, LoadError> {
        let load = Kind::of(kind).load;
        load(&mut rows.into_iter(), chunks).map(Machine)
    }

    /// Payloads of a queue's messages that a checkpoint has put into files leave memory, except
    /// those of the first `front` sequences.
    pub fn release(&mut self, stored: Vec<(u64, Stored)>, front: u64) {
        self.0.release(stored, front);
    }

    /// What is no part of the state any more: to be dropped where nobody waits for it.
    pub fn take_garbage(&mut self) -> Option<Garbage> {
        self.0.take_garbage()
    }

    /// What the entries since the last call left to do: see [`Wake`].
    pub fn take_wakes(&mut self) -> BTreeSet<Wake> {
        self.0.take_wakes()
    }

    /// What it remembers of answered calls.
    pub fn remembered(&self) -> WindowStats {
        self.0.remembered()
    }

    /// Whether a command would store more data. Such commands are throttled when nodes are short of
    /// room; all others go on. A retry whose reply is remembered adds nothing.
    pub fn adds_bytes(&self, command: &Bytes) -> bool {
        self.0.adds_bytes(command)
    }

    /// About how many bytes of clients' data it keeps, in memory or in files. Costs nothing.
    pub fn stored_bytes(&self) -> u64 {
        self.0.stored_bytes()
    }

    /// About how many bytes its messages have, in memory or in files, whatever else it holds; none
    /// for a catalog. Costs nothing: it is kept with every message that comes or goes.
    pub fn message_bytes(&self) -> u64 {
        self.0.message_bytes()
    }

    /// About how many bytes of memory it takes, with what it remembers of calls. Costs nothing.
    pub fn memory_bytes(&self) -> u64 {
        self.0.memory_bytes()
    }

    /// A checksum over all rows: equal on replicas that applied the same entries.
    pub fn digest(&self) -> u64 {
        base::row::digest(&self.rows())
    }
}

/// The state of one replica of one group. [`Machine`] says what each function promises.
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
}
