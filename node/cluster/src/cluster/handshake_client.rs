//! The client side of the handshake, which asks a node for its identity and its cluster. It runs
//! before this node knows any peer, so its errors must be clear to an operator.

use std::io;
use std::time::Duration;

use futures::future::join_all;
use prost::Message;
use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::peers::connect;
use raft::peers::pb::{HelloReply, HelloRequest, peers_client::PeersClient};
use tokio_rustls::rustls;

/// Timeout for one handshake.
const GREETING_TIMEOUT: Duration = Duration::from_secs(3);

/// A node's reply and its decoded record.
pub(crate) type HandshakeAnswer = (HelloReply, NodeRecord);

/// Builds a handshake request that only introduces `this_node`.
pub(crate) fn hello(this_node: &NodeRecord) -> HelloRequest {
    HelloRequest { node: this_node.encode_to_vec().into(), ..Default::default() }
}

/// Performs a handshake with the node at `address`.
///
/// # Errors
/// A short description of the failure.
pub(crate) async fn greet(
    env: &Env,
    address: &str,
    hello: HelloRequest,
) -> Result<HandshakeAnswer, String> {
    let greeting = async {
        let channel = connect(env.net.clone(), address).await.map_err(|e| root_cause(&e))?;
        let answer = PeersClient::new(channel).hello(hello).await;
        let reply = answer.map_err(|status| rejected(&status))?.into_inner();
        let record = NodeRecord::decode(reply.node.clone()).map_err(|_| no_peer())?;
        Ok((reply, record))
    };
    let answered = tokio::time::timeout(GREETING_TIMEOUT, greeting).await;
    answered.unwrap_or_else(|_| Err("request timed out".to_owned()))
}

/// Performs all handshakes concurrently, so that timeouts do not add up.
pub(crate) async fn greet_all<'a>(
    env: &Env,
    addresses: &[&'a str],
    this_node: &NodeRecord,
) -> Vec<(&'a str, Result<HandshakeAnswer, String>)> {
    let greetings = addresses.iter().map(async |address| {
        let answer = greet(env, address, hello(this_node)).await;
        (*address, answer)
    });
    join_all(greetings).await
}

/// Returns the root cause of a connection error. The outer errors only say that it failed.
pub fn root_cause(error: &(dyn std::error::Error + 'static)) -> String {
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

/// Explains a failed call to an operator, who may have given the wrong port.
pub fn rejected(status: &tonic::Status) -> String {
    if ANSWERS_OF_OTHERS.iter().any(|words| status.message().contains(words)) {
        return no_peer();
    }
    match std::error::Error::source(status) {
        Some(cause) => format!("{}; is that a {PEER_LISTENER}? {TLS_HINT}", root_cause(cause)),
        None => status.message().to_owned(),
    }
}

/// The gRPC library's errors for a plain HTTP response, without and with a body.
const ANSWERS_OF_OTHERS: [&str; 2] = ["grpc-status header missing", "invalid compression flag"];

const PEER_LISTENER: &str = "Millrace peer listener (--peer-listen, port 4567)";

/// A hint for a node or command without TLS that may have reached a node with TLS.
const TLS_HINT: &str =
    "It may require a certificate (--peer-tls-dir for a node, --tls-dir for a command)";

fn no_peer() -> String {
    format!("that address is not a {PEER_LISTENER}")
}
