//! The table of state machine kinds.
//!
//! The engine stores only a kind's number with a group. This table maps that number to the
//! machine's constructors, and maps each type of catalog resource to the kind that its groups run.
//!
//! To add a kind, write a module that implements [`StateMachine`]. Then add a number to
//! [`MachineKind`], and an entry to [`KINDS`].

use bytes::Bytes;

use super::catalog::Catalog;
use super::events::EventsMachine;
use super::items::ItemsMachine;
use super::queue::Queue;
use super::series::SeriesMachine;
use super::shard::Shard;
use super::topic::Topic;
use super::video::VideoMachine;
use super::{LoadError, PayloadChunk, StateMachine};
use crate::command::catalog::{GroupRecord, ResourceKey, ResourceType};

/// The rows of a state, as keys and encoded values.
type Rows<'a> = &'a mut dyn Iterator<Item = (Bytes, Bytes)>;

/// Builds a machine from rows, and from payloads in files.
type Load = fn(Rows<'_>, Vec<PayloadChunk>) -> Result<Box<dyn StateMachine>, LoadError>;

/// The constructors of one kind of machine.
pub(crate) struct KindSpec {
    pub(crate) number: MachineKind,
    /// The name shown to operators.
    name: &'static str,
    /// The resource types whose groups run this kind. It is empty for the catalog.
    resources: &'static [ResourceType],
    pub(crate) new: fn() -> Box<dyn StateMachine>,
    pub(crate) load: Load,
}

static KINDS: &[KindSpec] = &[
    KindSpec {
        number: MachineKind::Catalog,
        name: "catalog",
        resources: &[],
        new: || Box::new(Catalog::new()),
        load: |rows, _| Ok(Box::new(Catalog::load(rows)?)),
    },
    KindSpec {
        number: MachineKind::Queue,
        name: "queue",
        resources: &[
            ResourceType::Queue,
            ResourceType::Deliveries,
            ResourceType::PushDeliveries,
            ResourceType::TextDeliveries,
            ResourceType::FunctionEvents,
        ],
        new: || Box::new(Queue::new()),
        load: |rows, chunks| Ok(Box::new(Queue::load(rows, chunks)?)),
    },
    KindSpec {
        number: MachineKind::Topic,
        name: "topic",
        resources: &[ResourceType::Topic],
        new: || Box::new(Topic::new()),
        load: |rows, chunks| Ok(Box::new(Topic::load(rows, chunks)?)),
    },
    KindSpec {
        number: MachineKind::Items,
        name: "items",
        resources: &[
            ResourceType::PlatformApplication,
            ResourceType::TextMessages,
            ResourceType::Table,
            ResourceType::Alarms,
            ResourceType::FunctionCoordinators,
        ],
        new: || Box::new(ItemsMachine::new()),
        load: |rows, _| Ok(Box::new(ItemsMachine::load(rows)?)),
    },
    KindSpec {
        number: MachineKind::Shard,
        name: "shard",
        resources: &[
            ResourceType::Stream,
            ResourceType::DeliveryStream,
            ResourceType::FunctionCode,
            ResourceType::LogGroup,
            ResourceType::ApplicationCode,
        ],
        new: || Box::new(Shard::new()),
        load: |rows, chunks| Ok(Box::new(Shard::load(rows, chunks)?)),
    },
    KindSpec {
        number: MachineKind::Events,
        name: "events",
        resources: &[ResourceType::BucketEvents],
        new: || Box::new(EventsMachine::new()),
        load: |rows, _| Ok(Box::new(EventsMachine::load(rows)?)),
    },
    KindSpec {
        number: MachineKind::Series,
        name: "series",
        resources: &[ResourceType::Metrics],
        new: || Box::new(SeriesMachine::new()),
        load: |rows, chunks| Ok(Box::new(SeriesMachine::load(rows, chunks)?)),
    },
    KindSpec {
        number: MachineKind::Video,
        name: "video",
        resources: &[ResourceType::VideoStream],
        new: || Box::new(VideoMachine::default()),
        load: |rows, chunks| Ok(Box::new(VideoMachine::load(rows, chunks)?)),
    },
];

impl KindSpec {
    pub(crate) fn of(number: MachineKind) -> &'static KindSpec {
        let found = KINDS.iter().find(|kind| kind.number == number);
        found.expect("every number of a kind has its line")
    }
}

/// The kinds of groups. The numbers are on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum MachineKind {
    /// The cluster's record of nodes, resources and groups.
    Catalog = 1,
    /// One partition of a queue.
    Queue = 2,
    /// A topic's subscriptions and published messages.
    Topic = 3,
    /// A key-value store, such as a table.
    Items = 4,
    /// A shard of a stream.
    Shard = 5,
    /// The S3 events of an account in a region.
    Events = 6,
    /// A partition of time series.
    Series = 7,
    /// The fragments of a video stream.
    Video = 8,
}

impl MachineKind {
    /// The name shown to operators.
    pub fn name(self) -> &'static str {
        KindSpec::of(self).name
    }

    /// The kind of machine that a group runs.
    pub fn of_group(group: &GroupRecord) -> MachineKind {
        let key = group.resource.as_ref();
        let resource = key.map_or(ResourceType::Queue, ResourceKey::resource_type);
        let found = KINDS.iter().find(|kind| kind.resources.contains(&resource));
        found.expect("every type of resource with groups has a kind").number
    }
}

impl TryFrom<u8> for MachineKind {
    type Error = LoadError;

    fn try_from(number: u8) -> Result<MachineKind, LoadError> {
        let found = KINDS.iter().find(|kind| kind.number as u8 == number);
        found.map(|kind| kind.number).ok_or_else(|| {
            LoadError::TooNew(format!("kind {number} of machine, which this version does not know"))
        })
    }
}
