//! Greetings: asks the node at an address who it is, and which cluster it belongs to. Seeds are
//! greeted before this node knows anybody, so an operator has to understand what went wrong.

use std::io;
use std::time::Duration;

use futures::future::join_all;
use prost::Message;
use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::peers::connect;
use raft::peers::pb::{HelloReply, HelloRequest, peers_client::PeersClient};
use tokio_rustls::rustls;

/// How long one greeting may take.
const GREETING_TIMEOUT: Duration = Duration::from_secs(3);

/// What a node said, and its record.
pub(crate) type Answer = (HelloReply, NodeRecord);

/// A greeting of `me` that asks for nothing.
pub(crate) fn hello(me: &NodeRecord) -> HelloRequest {
    HelloRequest {
        node: me.encode_to_vec().into(),
        ..Default::default()
    }
}

/// Greets whoever listens at `address`.
///
/// # Errors
/// Why there is no answer, in a few words.
pub(crate) async fn greet(env: &Env, address: &str, hello: HelloRequest) -> Result<Answer, String> {
    let greeting = async {
        let channel = connect(env.net.clone(), address).await.map_err(|e| plain(&e))?;
        let answer = PeersClient::new(channel).hello(hello).await;
        let reply = answer.map_err(|status| rejected(&status))?.into_inner();
        let record = NodeRecord::decode(reply.node.clone()).map_err(|_| no_peer())?;
        Ok((reply, record))
    };
    let answered = tokio::time::timeout(GREETING_TIMEOUT, greeting).await;
    answered.unwrap_or_else(|_| Err("request timed out".to_owned()))
}

/// Greets all of them at once, so that a silent one holds up the others only once.
pub(crate) async fn greet_all<'a>(
    env: &Env,
    addresses: &[&'a str],
    me: &NodeRecord,
) -> Vec<(&'a str, Result<Answer, String>)> {
    let greetings = addresses.iter().map(async |address| {
        let answer = greet(env, address, hello(me)).await;
        (*address, answer)
    });
    join_all(greetings).await
}

/// Why a connection failed: the innermost cause. The libraries around it only say that one did.
pub fn plain(error: &(dyn std::error::Error + 'static)) -> String {
    let mut innermost = error;
    loop {
        if let Some(io) = innermost.downcast_ref::<io::Error>() {
            match io.kind() {
                io::ErrorKind::ConnectionRefused => return "connection refused".to_owned(),
                io::ErrorKind::TimedOut => return "connection timed out".to_owned(),
                _ => {}
            }
            let tls = io.get_ref().and_then(|inner| inner.downcast_ref());
            if let Some(rustls::Error::AlertReceived(alert)) = tls {
                return format!("the peer rejected the certificate ({alert:?})");
            }
        }
        match innermost.source() {
            Some(source) => innermost = source,
            None => return innermost.to_string(),
        }
    }
}

/// Why a call failed, in words for an operator, who may have named another port than he meant.
pub fn rejected(status: &tonic::Status) -> String {
    if ANSWERS_OF_OTHERS
        .iter()
        .any(|words| status.message().contains(words))
    {
        return no_peer();
    }
    match std::error::Error::source(status) {
        Some(cause) => format!("{}; is that a {PEER_LISTENER}? {ASKS}", plain(cause)),
        None => status.message().to_owned(),
    }
}

/// What the gRPC library says of an answer that is plain HTTP: without a body, and with one.
const ANSWERS_OF_OTHERS: [&str; 2] = ["grpc-status header missing", "invalid compression flag"];

const PEER_LISTENER: &str = "Millrace peer listener (--peer-listen, port 4567)";

/// A node without TLS, or a command, may have met one with it.
const ASKS: &str =
    "It may require a certificate (--peer-tls-dir for a node, --tls-dir for a command)";

fn no_peer() -> String {
    format!("that address is not a {PEER_LISTENER}")
}
