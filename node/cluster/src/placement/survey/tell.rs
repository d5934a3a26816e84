//! A node's answer to the survey, a page at a time.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft::group::Group;
use raft::groups::Groups;
use raft::machine::{Machine, ParkedMessages};
use raft::peers::pb;
use raft::types::GroupId;
use tokio::time::Instant;

use crate::placement::stalls::Stalls;

/// Groups in one answer: about 10 KB. Who leads more is asked again.
pub(super) const GROUPS_MAX: usize = 1_000;

/// A group that this node reports.
enum Here {
    Led(Arc<Group>),
    Parked(ParkedMessages),
}

/// What one node tells: the groups that it leads, and those that are parked there.
pub(crate) fn tell(groups: &Groups, stalls: &Stalls, asked: &pb::Sizes) -> pb::SizesReply {
    let now = Instant::now();
    // One more than fits shows that another page follows.
    let (after, count) = (GroupId(asked.after), GROUPS_MAX + 1);
    let open = groups.list_from(GroupId(asked.after.saturating_add(1)), usize::MAX);
    let led = open.into_iter().filter(|group| group.leads_with_all());
    let led = led.take(count).map(|group| (group.id(), Here::Led(group)));
    let parked = if asked.only_led { 0 } else { count };
    let parked = groups.parked_after(after, parked).into_iter();
    let parked = parked.map(|(id, messages)| (id, Here::Parked(messages)));
    let mut asked_for = parked.chain(led).collect::<BTreeMap<_, _>>().into_iter();
    let mut reply = pb::SizesReply::default();
    for (id, here) in asked_for.by_ref().take(GROUPS_MAX) {
        let group = match here {
            Here::Led(group) => group,
            Here::Parked(messages) => {
                reply.parked.push(id.0);
                reply.parked_bytes.push(messages.bytes);
                reply
                    .parked_last
                    .push(groups.last_parked(id).map_or(0, |last| last.index));
                continue;
            }
        };
        reply.groups.push(group.id().0);
        reply.bytes.push(group.replica().read(Machine::message_bytes));
        reply
            .moving
            .extend(stalls.of(group.id(), now).map(|stall| pb::Moving {
                group: group.id().0,
                still_ms: u64::try_from(stall.still.as_millis()).unwrap_or(u64::MAX),
                reason: stall.reason,
            }));
    }
    reply.more = asked_for.next().is_some();
    reply
}
