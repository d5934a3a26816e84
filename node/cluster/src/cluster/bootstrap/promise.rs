//! When a promise to found a cluster together is void.

use prost::Message;
use raft::command::catalog::NodeRecord;
use raft::peers::pb::HelloReply;

use crate::cluster::identity::Founder;

/// Whether a promise is void after this reply, which was asked for when the promise stood already:
/// the promised founder, without a cluster, is not promised to itself any more, or has lost the
/// folder in which it was. Should it set out to found again, it will ask for a new promise.
pub(super) fn founds_no_more(promised: &Founder, speaker: &Founder, reply: &HelloReply) -> bool {
    if speaker.node_id != promised.node_id || !reply.cluster.is_empty() {
        return false;
    }
    let to_itself = reply
        .members
        .iter()
        .filter_map(|m| NodeRecord::decode(m.clone()).ok())
        .any(|m| Founder::of(&m).incarnation == promised.incarnation);
    speaker.incarnation != promised.incarnation || !to_itself
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(node_id: u64, incarnation: &str) -> Founder {
        Founder {
            node_id,
            incarnation: incarnation.to_owned(),
            peer_address: String::new(),
        }
    }

    fn promised_to(members: &[Founder]) -> HelloReply {
        HelloReply {
            members: members
                .iter()
                .map(|m| m.record().encode_to_vec().into())
                .collect(),
            ..Default::default()
        }
    }

    #[test]
    fn a_promise_is_void_only_by_the_word_of_the_founder() {
        let (founder, reborn, other) = (node(2, "a"), node(2, "b"), node(1, "c"));
        let stands = |speaker: &Founder, reply| !founds_no_more(&founder, speaker, &reply);
        assert!(stands(&founder, promised_to(std::slice::from_ref(&founder))));
        assert!(
            stands(&other, promised_to(std::slice::from_ref(&other))),
            "another node speaks"
        );
        assert!(
            !stands(&founder, promised_to(std::slice::from_ref(&other))),
            "it gave way"
        );
        assert!(!stands(&founder, promised_to(&[])), "it was released itself");
        assert!(!stands(&reborn, promised_to(&[])), "its folder was lost");
        let founded = HelloReply {
            cluster: "cluster".to_owned(),
            ..Default::default()
        };
        assert!(stands(&founder, founded), "it has founded");
    }
}
