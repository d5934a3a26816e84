//! Notes what became durable, and tells those who waited.

use std::sync::Arc;

use super::Writer;
use crate::entries::Location;
use crate::group_index::GroupIndex;
use crate::shared::{Action, Op};

impl Writer {
    /// Notes what became durable and calls who waited. Returns how many records it was.
    pub(super) fn publish(&mut self, op: Op, placed: &[Location]) -> usize {
        let group = op.group.id;
        let records = match op.action {
            Action::Append { first, bodies } => {
                self.publish_entries(&op.group, first, &placed[..bodies.len()]);
                bodies.len()
            }
            Action::Mark {
                kind,
                index,
                body,
                dead,
            } => {
                self.live.set_mark(group, kind, index, body, placed[0].segment);
                self.live.remove_entries(&dead);
                1
            }
            Action::Truncate { dead, .. } => {
                op.group.state.lock().entries.cut_reached();
                self.live.remove_entries(&dead);
                1
            }
            Action::Forget { dead } => {
                self.live.remove_entries(&dead);
                self.live.forget(group);
                1
            }
            Action::Seal => 0,
            Action::Close => {
                self.close();
                0
            }
        };
        let settled = op.group.state.lock().hints.settle();
        if let Some(hint) = settled {
            self.live.hint_committed(group, hint);
        }
        if let Some(done) = op.done {
            done(Ok(()));
        }
        records
    }

    fn publish_entries(&mut self, group: &Arc<GroupIndex>, first: u64, placed: &[Location]) {
        let live = &mut self.live;
        let mut state = group.state.lock();
        state
            .entries
            .publish(first, placed, |segment| live.add_entry(segment));
        state.entries.evict_to(self.shared.options.group_cache_bytes);
        drop(state);
        let bytes = placed.iter().map(|at| at.body_bytes as usize).sum();
        let last = (first + placed.len() as u64).saturating_sub(1);
        self.window.push(group, last, bytes);
    }
}
