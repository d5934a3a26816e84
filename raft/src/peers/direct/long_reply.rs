//! Sends a long reply, such as a shard's records, without copying it into the message's buffer.
//!
//! Protobuf allows fields in any order. So the writer encodes the headers of the nested messages by
//! hand, and lets the reply's bytes end the message. It then writes those bytes from their own
//! buffer. The reader sees an ordinary message.

use bytes::Bytes;
use prost::Message;
use prost::encoding::{WireType, encode_key, encode_varint};

use crate::peers::pb::command_reply::Reply;
use crate::peers::pb::frame::Body;
use crate::peers::pb::{CommandReply, Frame, Frames};

/// Copying a shorter reply costs less than another write.
const BYTES_MIN: usize = 256 << 10;
/// The tags in `peer.proto` of `CommandReply.answer`, `Frame.command_reply` and `Frames.frames`.
const TAGS: [u32; 3] = [5, 23, 1];

/// The end of an encoded message.
#[derive(Default)]
pub(super) struct MessageTail {
    /// The encoding of the last frame, up to the first byte of its reply.
    pub(super) head: Vec<u8>,
    pub(super) reply: Bytes,
}

/// Removes and encodes the last frame, if it is a long reply.
pub(super) fn split_off(frames: &mut Frames) -> Option<MessageTail> {
    let Frame { call, group, body: Some(Body::CommandReply(last)) } = frames.frames.last()? else {
        return None;
    };
    let reply = match &last.reply {
        Some(Reply::Answer(reply)) if reply.len() >= BYTES_MIN => reply.clone(),
        _ => return None,
    };
    let other_fields = [
        CommandReply { reply: None, waited_us: last.waited_us }.encode_to_vec(),
        Frame { call: *call, group: *group, body: None }.encode_to_vec(),
        Vec::new(),
    ];
    let mut head = Vec::new();
    for (tag, mut outer) in TAGS.into_iter().zip(other_fields) {
        encode_key(tag, WireType::LengthDelimited, &mut outer);
        encode_varint((head.len() + reply.len()) as u64, &mut outer);
        outer.append(&mut head);
        head = outer;
    }
    frames.frames.pop();
    Some(MessageTail { head, reply })
}
