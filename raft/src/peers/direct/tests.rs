//! Tests the framing of a direct stream, with both ends on a small pipe and a paused clock.
//!
//! Frames of any size must arrive intact and in order. An idle, slow or paused peer must keep its
//! stream, while a silent one must time out. A foreign protocol or an excessive length must be
//! rejected.

use std::io::ErrorKind;

use bytes::Bytes;
use prost::Message;
use tokio::io::{AsyncWriteExt, duplex};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, timeout};

use super::*;
use crate::peers::MESSAGE_BYTES_MAX;
use crate::peers::pb::frame::Body;
use crate::peers::pb::{self, Frame, Frames};

const PIPE_BYTES: usize = 1000;

fn append(call: u64, bytes: usize, deferrable: bool) -> Frame {
    let entry: Bytes = (0..bytes).map(|at| (at % 251) as u8).collect();
    let body = Some(Body::Append(pb::Append {
        entries: vec![entry],
        deferrable,
        ..pb::Append::default()
    }));
    Frame { call, group: 1, body }
}

fn reply(call: u64, bytes: Bytes) -> Frame {
    let reply = Some(pb::command_reply::Reply::Answer(bytes));
    let body = Some(Body::CommandReply(pb::CommandReply { reply, waited_us: 300 }));
    Frame { call, group: 9, body }
}

fn with_length(message: &impl Message) -> Vec<u8> {
    let length = (message.encoded_len() as u32).to_be_bytes();
    [&length[..], &message.encode_to_vec()].concat()
}

/// Sends each frame after its pause, and returns the frames that arrive until the stream ends.
async fn through(sent: &[(Duration, Frame)]) -> Vec<Frame> {
    let (near, far) = duplex(PIPE_BYTES);
    let (sender, mut queue) = mpsc::channel(1);
    let (sent, (_, mut writer), (mut reader, _)) = (sent.to_vec(), split(near), split(far));
    tokio::spawn(async move { writer.send_all(&mut queue, |_| ()).await });
    tokio::spawn(async move {
        for (pause, frame) in sent {
            sleep(pause).await;
            sender.send(frame).await.unwrap();
        }
    });
    let mut received = Vec::new();
    loop {
        match reader.frames().await {
            Ok(message) => received.extend(message.frames),
            Err(error) if error.kind() == ErrorKind::UnexpectedEof => return received,
            Err(error) => panic!("{error}"),
        }
    }
}

#[tokio::test(start_paused = true)]
async fn frames_of_any_size_arrive_in_their_order() {
    let sizes = [0, 1, PIPE_BYTES, 7, 64 << 10, 3 << 20, 5];
    let frames = (1..).zip(sizes).map(|(call, bytes)| append(call, bytes, false));
    let sent: Vec<_> = frames.clone().map(|frame| (Duration::ZERO, frame)).collect();
    assert!(through(&sent).await == frames.collect::<Vec<_>>());
}

#[test]
fn a_long_reply_is_sent_from_its_own_buffer() {
    let bytes = Bytes::from(vec![7; 1 << 20]);
    let mut frames = Frames { frames: vec![append(1, 10, false), reply(2, bytes.clone())] };
    let whole = frames.clone();
    let tail = long_reply::split_off(&mut frames).unwrap();
    assert_eq!(tail.reply.as_ptr(), bytes.as_ptr());
    let sent = [frames.encode_to_vec(), tail.head, tail.reply.to_vec()].concat();
    assert!(Frames::decode(&sent[..]).unwrap() == whole);
}

#[tokio::test(start_paused = true)]
async fn replies_of_any_size_arrive_in_their_order() {
    let sizes = [0, 1 << 20, 5, 300 << 10, 7];
    let frames = (1..).zip(sizes).map(|(call, bytes)| reply(call, vec![7_u8; bytes].into()));
    let sent: Vec<_> = frames.clone().map(|frame| (Duration::ZERO, frame)).collect();
    assert!(through(&sent).await == frames.collect::<Vec<_>>());
}

#[tokio::test(start_paused = true)]
async fn an_idle_stream_stays_open() {
    let frame = append(1, 10, false);
    assert_eq!(through(&[(10 * SILENCE_MAX, frame.clone())]).await, [frame]);
}

#[tokio::test(start_paused = true)]
async fn a_keepalive_loses_no_deferred_frame() {
    let just_before = KEEPALIVE_INTERVAL - Duration::from_millis(2);
    let sent = [(just_before, append(1, 10, true)), (KEEPALIVE_INTERVAL, append(2, 10, false))];
    assert_eq!(through(&sent).await, sent.map(|(_, frame)| frame));
}

#[tokio::test(start_paused = true)]
async fn a_slow_end_is_waited_for_and_a_silent_one_is_not() {
    let (mut near, far) = duplex(PIPE_BYTES);
    let (mut reader, _writer) = split(far);
    let frames = vec![append(1, 10, false)];
    let message = Frames { frames };
    let trickle = async {
        for byte in with_length(&message) {
            sleep(SILENCE_MAX / 2).await;
            near.write_all(&[byte]).await.unwrap();
        }
    };
    let (received, ()) = tokio::join!(reader.frames(), trickle);
    assert_eq!(received.unwrap(), message);

    near.write_all(&with_length(&message)[..9]).await.unwrap();
    let begun = Instant::now();
    let broken = timeout(2 * SILENCE_MAX, reader.frames()).await.unwrap();
    assert_eq!(broken.unwrap_err().kind(), ErrorKind::TimedOut);
    assert_eq!(begun.elapsed(), SILENCE_MAX);
}

#[tokio::test(start_paused = true)]
async fn a_process_that_was_paused_reads_on() {
    let (mut near, far) = duplex(PIPE_BYTES);
    let (mut reader, _writer) = split(far);
    let paused = async {
        tokio::time::advance(3 * SILENCE_MAX).await;
        sleep(Duration::from_millis(1)).await;
        near.write_all(&with_length(&Frames::default())).await.unwrap();
    };
    let (received, ()) = tokio::join!(reader.frames(), paused);
    assert_eq!(received.unwrap(), Frames::default());
}

/// Returns how a reader interprets a peer that sends these bytes and hangs up.
async fn opening(bytes: &[u8]) -> Result<Option<pb::Opened>, ErrorKind> {
    let opened = DirectReader::new(bytes).read_handshake().await;
    opened.map_err(|error| error.kind())
}

#[tokio::test]
async fn another_protocol_is_told_from_a_broken_stream() {
    let opened = pb::Opened { level: 8, ..pb::Opened::default() };
    let whole = [&PREFACE[..], &with_length(&opened)].concat();
    assert_eq!(opening(&whole).await, Ok(Some(opened)));
    assert_eq!(opening(b"").await, Ok(None));
    assert_eq!(opening(b"HTTP/1.1 400 Bad Request\r\n\r\n").await, Ok(None));
    let cut_off = opening(&whole[..whole.len() - 1]).await;
    assert_eq!(cut_off, Err(ErrorKind::UnexpectedEof));
}

#[tokio::test]
async fn a_length_beyond_the_bound_is_rejected_before_its_message_is_read() {
    let beyond = |bound: usize| (bound as u32 + 1).to_be_bytes();
    let open = [&PREFACE[..], &beyond(HANDSHAKE_BYTES_MAX)].concat();
    assert_eq!(opening(&open).await, Err(ErrorKind::InvalidData));
    let rejected = DirectReader::new(&beyond(MESSAGE_BYTES_MAX)[..]).frames().await;
    assert_eq!(rejected.unwrap_err().kind(), ErrorKind::InvalidData);
}
