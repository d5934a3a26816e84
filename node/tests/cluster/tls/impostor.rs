//! A node that says that it is another one. The third node's certificate is good for the third node
//! only.

use prost::Message;
use raft::command::catalog::NodeRecord;
use raft::peers::pb::peers_client::PeersClient;
use raft::peers::pb::{
    self, Frame, HelloRequest, Open, SnapshotOffer, SnapshotRequest, Vote, frame::Body,
};
use tonic::transport::Channel;
use tonic::{Code, Status};

use super::stranger::Stranger;
use super::{Secure, direct};

/// The third node, as it talks to the first one.
struct Third {
    secure: Secure,
    client: PeersClient<Channel>,
    cluster: String,
    /// Where the second node and the third one are.
    second: String,
    third: String,
    /// What tells the second node's data directory from others.
    mark_of_second: String,
}

impl Third {
    async fn start() -> Third {
        let secure = Secure::start();
        let net = Stranger::with_certificate(&secure.node_directory(2));
        let server = secure.cluster.peer(0).to_string();
        let identity = std::fs::read(secure.cluster.data(1).join("node.json")).unwrap();
        let identity: serde_json::Value = serde_json::from_slice(&identity).unwrap();
        let channel = raft::peers::connect(net, &server).await.unwrap();
        Third {
            client: PeersClient::new(channel),
            cluster: secure.status(0)["cluster"].as_str().unwrap().to_owned(),
            second: secure.cluster.peer(1).to_string(),
            third: secure.cluster.peer(2).to_string(),
            mark_of_second: identity["incarnation"].as_str().unwrap().to_owned(),
            secure,
        }
    }

    /// Opens a stream with this node id and address. Returns the rejection, or an empty string.
    async fn open(&self, number: &str, address: &str) -> String {
        let net = Stranger::with_certificate(&self.secure.node_directory(2));
        let server = self.secure.cluster.peer(0).to_string();
        let open = self.opening(number, address);
        direct::open(&*net, &server, &open).await.unwrap().rejection
    }

    /// Whether a call about a group that does not exist is answered, on the node's own stream.
    async fn is_answered(&self, body: Body) -> bool {
        let net = Stranger::with_certificate(&self.secure.node_directory(2));
        let server = self.secure.cluster.peer(0).to_string();
        let frame = Frame { call: 1, group: 77, body: Some(body) };
        let open = self.opening("3", &self.third);
        direct::call(&*net, &server, &open, frame).await.is_some()
    }

    fn opening(&self, number: &str, address: &str) -> Open {
        Open {
            cluster: self.cluster.clone(),
            node: number.parse().unwrap(),
            to: 1,
            address: address.to_owned(),
            level: 1000,
        }
    }

    async fn hello(&self, node: NodeRecord) -> Result<(), Status> {
        let request = HelloRequest { node: node.encode_to_vec().into(), ..Default::default() };
        self.client.clone().hello(request).await.map(drop)
    }

    async fn offer_snapshot(&self, leader: u64) -> Result<(), Status> {
        let offer = SnapshotOffer {
            cluster: self.cluster.clone(),
            to: 1,
            group: 77,
            vote: Some(Vote { node: leader, ..Default::default() }),
            ..Default::default()
        };
        self.client.clone().offer_snapshot(offer).await.map(drop)
    }

    async fn read_snapshot(&self, from: u64) -> Result<(), Status> {
        let request = SnapshotRequest {
            cluster: self.cluster.clone(),
            to: 1,
            group: 77,
            from,
            ..Default::default()
        };
        self.client.clone().read_snapshot(request).await.map(drop)
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_cannot_pass_for_another_one() {
    let node = Third::start().await;
    let (second, third) = (&node.second, &node.third);
    assert_eq!(node.open("3", third).await, "");
    for (number, address) in [("3", second), ("2", second), ("2", third), ("1", third)] {
        let rejection = node.open(number, address).await;
        assert!(rejection.starts_with("the certificate is not for"), "{rejection}");
    }

    let at = |address: &String, incarnation: &str| NodeRecord {
        node_id: 2,
        incarnation: incarnation.to_owned().into(),
        peer_address: address.clone(),
        version: "0.1.0+level.1".to_owned(),
        ..Default::default()
    };
    node.hello(at(third, "new")).await.unwrap();
    rejected(node.hello(at(second, "new")).await);
    // With the second node's own mark, this would move the second node.
    rejected(node.hello(at(third, &node.mark_of_second)).await);

    // There is no such group, which only those hear who may ask.
    assert_ne!(node.offer_snapshot(3).await.unwrap_err().code(), Code::PermissionDenied);
    rejected(node.offer_snapshot(2).await);
    assert_ne!(node.read_snapshot(3).await.unwrap_err().code(), Code::PermissionDenied);
    rejected(node.read_snapshot(2).await);
}

/// The calls that name their sender.
fn calls_of(node: u64) -> [Body; 5] {
    let vote = Some(Vote { node, ..Default::default() });
    let ballot = pb::Ballot { vote, ..Default::default() };
    [
        Body::Append(pb::Append { vote, ..Default::default() }),
        Body::Vote(ballot),
        Body::PreVote(ballot),
        Body::Transfer(pb::Transfer { from: vote, ..Default::default() }),
        Body::NodeHeartbeat(pb::NodeHeartbeat { node, run: 1, ..Default::default() }),
    ]
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_cannot_speak_for_another_one_on_its_own_stream() {
    let node = Third::start().await;
    for (own, forged) in calls_of(3).into_iter().zip(calls_of(2)) {
        assert!(node.is_answered(own.clone()).await, "{own:?}");
        assert!(!node.is_answered(forged.clone()).await, "{forged:?}");
    }
}

fn rejected(answer: Result<(), Status>) {
    let rejection = answer.unwrap_err();
    assert_eq!(rejection.code(), Code::PermissionDenied, "{rejection:?}");
    assert!(rejection.message().contains("the certificate is not for"), "{rejection:?}");
}
