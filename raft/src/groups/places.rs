//! What a node keeps of its parked replicas: see `parked.rs`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use parking_lot::{Mutex, RwLock};
use tokio::sync::{Notify, mpsc};

use super::Wish;
use crate::group::LastEntry;
use crate::machine::ParkedMessages;
use crate::types::{GroupId, Millis};

/// The parked replicas of a node.
pub(super) struct Parked {
    pub(super) places: RwLock<Places>,
    pub(super) wishes: mpsc::UnboundedSender<Wish>,
    /// Until somebody follows them.
    pub(super) unheard: Mutex<Option<mpsc::UnboundedReceiver<Wish>>>,
}

#[derive(Default)]
pub(super) struct Places {
    pub(super) of_groups: BTreeMap<GroupId, Arc<Place>>,
    /// When groups are to be opened, the first one first.
    pub(super) to_open: BTreeSet<(Millis, GroupId)>,
}

pub(super) struct Place {
    /// When the replica was closed, by uptime.
    since: Duration,
    /// The last entry of its log; none if the group was never used.
    pub(super) last: Option<LastEntry>,
    pub(super) messages: ParkedMessages,
    pub(super) is_wanted: AtomicBool,
    /// Notified when the group is opened or removed.
    left: Notify,
}

impl Default for Parked {
    fn default() -> Parked {
        let (wishes, unheard) = mpsc::unbounded_channel();
        Parked {
            places: RwLock::default(),
            wishes,
            unheard: Mutex::new(Some(unheard)),
        }
    }
}

impl Parked {
    pub(super) fn insert(
        &self,
        id: GroupId,
        since: Duration,
        last: Option<LastEntry>,
        messages: ParkedMessages,
    ) {
        let place = Place {
            since,
            last,
            messages,
            is_wanted: AtomicBool::new(false),
            left: Notify::new(),
        };
        self.places.write().insert(id, place);
    }

    /// The node ends.
    pub(super) fn clear(&self) {
        let places = std::mem::take(&mut *self.places.write());
        for place in places.of_groups.values() {
            place.left.notify_waiters();
        }
    }

    /// The group is open, or has no replica here any more.
    pub(super) fn remove(&self, id: GroupId) {
        let place = self.places.write().remove(id);
        if let Some(place) = place {
            place.left.notify_waiters();
        }
    }

    pub(super) fn place(&self, id: GroupId) -> Option<Arc<Place>> {
        self.places.read().of_groups.get(&id).cloned()
    }

    /// Returns true when the replica has left its place, and false if it has none. Calls `then` as
    /// soon as it would notice that.
    pub(super) async fn left(&self, id: GroupId, then: impl FnOnce()) -> bool {
        let Some(place) = self.place(id) else {
            return false;
        };
        let mut left = std::pin::pin!(place.left.notified());
        left.as_mut().enable();
        // It may have left its place, and have got another one, before this listened.
        if self.place(id).is_some_and(|now| Arc::ptr_eq(&now, &place)) {
            then();
            left.await;
        }
        true
    }

    /// When the replica was closed, if it is parked.
    pub(super) fn since(&self, id: GroupId) -> Option<Duration> {
        self.place(id).map(|place| place.since)
    }
}

impl Places {
    fn insert(&mut self, id: GroupId, place: Place) {
        self.remove(id);
        self.to_open
            .extend(place.messages.opens_at().map(|opens_at| (opens_at, id)));
        self.of_groups.insert(id, Arc::new(place));
    }

    fn remove(&mut self, id: GroupId) -> Option<Arc<Place>> {
        let place = self.of_groups.remove(&id)?;
        if let Some(opens_at) = place.messages.opens_at() {
            self.to_open.remove(&(opens_at, id));
        }
        Some(place)
    }
}
