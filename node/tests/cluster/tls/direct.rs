//! Opens a direct stream by hand, as an attacker could.

use std::time::Duration;

use prost::Message;
use raft::env::{Net, NetStream};
use raft::peers::pb::{Frame, Frames, Open, Opened};
use tokio::io::{AsyncReadExt, AsyncWriteExt};

const PREFACE: &[u8; 24] = b"MILLRACE PEER FRAMES 1\r\n";
const TIMEOUT: Duration = Duration::from_secs(10);

/// The node's answer. None if the connection ends without a byte of one.
pub(super) async fn open(net: &dyn Net, server: &str, open: &Open) -> Option<Opened> {
    let answered = tokio::time::timeout(TIMEOUT, connect(net, server, open)).await;
    answered.expect("an answer in time").map(|(_, opened)| opened)
}

/// The reply to one frame on a stream that the node admits. None if it closes the stream instead.
pub(super) async fn call(net: &dyn Net, server: &str, open: &Open, frame: Frame) -> Option<Frame> {
    let asking = async {
        let (mut stream, opened) = connect(net, server, open).await.unwrap();
        assert_eq!(opened.rejection, "");
        write(&mut stream, &Frames { frames: vec![frame] }).await.unwrap();
        loop {
            // A keepalive has no frames.
            if let Some(reply) = read::<Frames>(&mut stream).await?.frames.pop() {
                return Some(reply);
            }
        }
    };
    tokio::time::timeout(TIMEOUT, asking).await.expect("an answer in time")
}

async fn connect(net: &dyn Net, server: &str, open: &Open) -> Option<(Box<dyn NetStream>, Opened)> {
    let mut stream = net.connect_node(server).await.ok()?;
    stream.write_all(PREFACE).await.ok()?;
    write(&mut stream, open).await?;
    let mut preface = [stream.read_u8().await.ok()?; PREFACE.len()];
    stream.read_exact(&mut preface[1..]).await.unwrap();
    assert_eq!(preface, *PREFACE);
    let opened = read(&mut stream).await.unwrap();
    Some((stream, opened))
}

async fn write(stream: &mut Box<dyn NetStream>, message: &impl Message) -> Option<()> {
    stream.write_u32(message.encoded_len() as u32).await.ok()?;
    stream.write_all(&message.encode_to_vec()).await.ok()?;
    stream.flush().await.ok()
}

async fn read<M: Message + Default>(stream: &mut Box<dyn NetStream>) -> Option<M> {
    let mut message = vec![0; stream.read_u32().await.ok()? as usize];
    stream.read_exact(&mut message).await.unwrap();
    Some(M::decode(&message[..]).unwrap())
}
