//! Opens a direct stream by hand, as an attacker could.

use std::time::Duration;

use prost::Message;
use raft::env::Net;
use raft::peers::pb::{Open, Opened};
use tokio::io::{AsyncReadExt, AsyncWriteExt};

const PREFACE: &[u8; 24] = b"MILLRACE PEER FRAMES 1\r\n";
const PATIENCE: Duration = Duration::from_secs(10);

/// The node's answer. None if the connection ends without a byte of one.
pub(super) async fn open(net: &dyn Net, server: &str, open: &Open) -> Option<Opened> {
    let asking = async {
        let mut stream = net.connect_node(server).await.ok()?;
        let length = (open.encoded_len() as u32).to_be_bytes();
        let bytes = [&PREFACE[..], &length, &open.encode_to_vec()].concat();
        stream.write_all(&bytes).await.ok()?;
        stream.flush().await.ok()?;
        let mut preface = [stream.read_u8().await.ok()?; PREFACE.len()];
        stream.read_exact(&mut preface[1..]).await.unwrap();
        assert_eq!(preface, *PREFACE);
        let mut message = vec![0; stream.read_u32().await.unwrap() as usize];
        stream.read_exact(&mut message).await.unwrap();
        Some(Opened::decode(&message[..]).unwrap())
    };
    let answered = tokio::time::timeout(PATIENCE, asking).await;
    answered.expect("an answer in time")
}
