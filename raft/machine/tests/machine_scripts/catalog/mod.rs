//! Interprets the scripts in `testscripts/catalog`, which test the catalog's state machine.
//!
//! Each input line becomes a command or a query, and its result becomes the expected output. Queues
//! belong to account 1 in region r, unless they are written `account/region/name`. The verbs are:
//!
//!     node 1 [disk=a] [zone=z] [peer=host:1] [runs=0.2.0+level.2]
//!     create NAME [partitions=1] [replicas=3] [there=1,2] [quota=5] [Attribute=value …] [call=KEY]
//!     grow NAME [from=1] [to=2] [replicas=3] [there=1,2]
//!     delete NAME [call=KEY]
//!     set NAME Attribute=value … [version=3] [call=KEY]   an empty value removes
//!     tag NAME key=value … [max=50] [call=KEY]
//!     untag NAME key … [call=KEY]
//!     permit NAME label=l accounts=1,2 actions=A,B [statements=20] [bytes=8192] [call=KEY]
//!     forbid NAME label=l [call=KEY]
//!     transact [read=NAME@VERSION,…] [count=2] [newest=5] [delete=NAME,…] [put=NAME,…]
//!         [Attribute=value …] [bytes=9] [type=12] [call=KEY]   on IAM users; the result is a put
//!     users                                     IAM users of all accounts
//!     queues [prefix=p] [after=name]
//!     sources NAME [after=name]                 queues whose dead letters go there
//!     start NAME id=a [to=NAME] [rate=5] [most=100] [call=KEY]
//!     cancel NAME id=a [call=KEY]
//!     report NUMBER group=1 [to-move=5] [moved=5] [ended] [failure=text]
//!     tasks NAME                                move tasks, the latest first
//!     admit NUMBER [disk=a] [above=3]
//!     raise LEVEL                               the cluster's level
//!     drain NUMBER, undrain NUMBER, remove NUMBER
//!     place GROUP on=1,2,3 [version=0]
//!     settle GROUP [version=1]
//!     close NUMBER groups=1,2                   a node has closed its replicas of deleted groups
//!     recover GROUP on=1 [version=0] [epoch=1]  a group goes on with one replica
//!     recover GROUP on=1 empty                  the same for one that has no replica any more
//!     epoch NUMBER                              the catalog goes on without its majority
//!     closings                                  deleted groups that nodes have not closed
//!     placement                                 where groups are and where they are to be
//!     queue NAME, groups, nodes, version, level, restart, garbage

use bytes::Bytes;
use prost::Message;
use raft_machine::catalog::Catalog;
use raft_machine::command::catalog::{CatalogCommand, CatalogOp, CatalogReply, ResourceType};
use raft_machine::{Machine, MachineKind};

use crate::check::ScriptInterpreter;
use crate::line::{ScriptLine, apply, reload};

mod ops;
mod output;

use ops::{cluster_op, key, queue_op};
use output::{format_answer, format_queue, format_task};

pub(crate) struct CatalogScript {
    machine: Machine,
    now: u64,
}

impl CatalogScript {
    pub(crate) fn new() -> CatalogScript {
        CatalogScript { machine: Machine::new(MachineKind::Catalog), now: 0 }
    }

    fn catalog(&self) -> &Catalog {
        self.machine.as_catalog().expect("it was made as a catalog")
    }

    fn perform(&mut self, invocation: Bytes, op: CatalogOp) -> Vec<String> {
        let command = CatalogCommand::new(invocation, op);
        let reply = apply(&mut self.machine, self.now, command.encode_to_vec());
        let output = match reply.message::<CatalogReply>() {
            Some(CatalogReply { answer: Some(answer) }) => format_answer(answer.clone()),
            _ => format!("{reply:?}"),
        };
        vec![output]
    }

    fn queues(&self, line: &ScriptLine) -> Vec<String> {
        let prefix = line.value("prefix").unwrap_or("");
        let first = ops::key(prefix);
        let queues = self.catalog().resources(&first, line.value("after"));
        queues.filter_map(|queue| Some(queue.key.as_ref()?.name.clone())).collect()
    }

    fn closings(&self) -> Vec<String> {
        let nodes = (1..10).map(|node| (node, self.catalog().to_close(node).collect::<Vec<u64>>()));
        let waiting = nodes.filter(|(_, groups)| !groups.is_empty());
        waiting.map(|(node, groups)| format!("n{node} is to close {groups:?}")).collect()
    }

    fn groups(&self) -> Vec<String> {
        let groups = self.catalog().groups().map(|group| {
            let queue = group.resource.clone().unwrap_or_default();
            format!("g{} on {:?} of {}", group.group_id, group.replicas, queue.name)
        });
        groups.collect()
    }

    fn placement(&self) -> Vec<String> {
        let groups = self.catalog().groups().map(|group| {
            let mut output =
                format!("g{} version {} on {:?}", group.group_id, group.version, group.replicas);
            if !group.is_settled() {
                output += &format!(" members {:?}", group.members);
            }
            if !group.joined.is_empty() {
                output += &format!(
                    " founded on {:?} joined by {:?}",
                    group.bootstrap_members, group.joined
                );
            }
            if group.epoch > 0 {
                output += &format!(" epoch {} from node {}", group.epoch, group.survivor);
            }
            output
        });
        groups.collect()
    }

    fn nodes(&self) -> Vec<String> {
        let nodes = self.catalog().nodes();
        let output = nodes.map(|node| {
            let drains = if self.catalog().is_draining(node.node_id) { ", drains" } else { "" };
            format!("{} at {:?}{drains}", node.node_id, node.peer_address)
        });
        output.collect()
    }

    /// Executes a query or a test action. Returns `None` if the line is an ordinary command.
    fn run_query(&mut self, line: &ScriptLine) -> Option<Vec<String>> {
        Some(match line.verb {
            "closings" => self.closings(),
            "placement" => self.placement(),
            "tasks" => {
                let tasks = self.catalog().move_tasks_of(&key(line.words()[0]));
                tasks.map(format_task).collect()
            }
            "queues" => self.queues(line),
            "users" => self.catalog().all(ResourceType::User).map(format_queue).collect(),
            "sources" => {
                let target = key(line.words()[0]);
                let sources = self.catalog().dead_letter_sources(&target, line.value("after"));
                sources.map(str::to_owned).collect()
            }
            "queue" => {
                let queue = self.catalog().resource(&key(line.words()[0]));
                vec![queue.map_or("no such queue".into(), format_queue)]
            }
            "groups" => self.groups(),
            "nodes" => self.nodes(),
            "version" => vec![self.catalog().version().to_string()],
            "level" => vec![self.catalog().level().to_string()],
            "restart" => {
                self.machine = reload(&self.machine);
                Vec::new()
            }
            "garbage" => {
                let reply = apply(&mut self.machine, self.now, Bytes::from_static(b"\xff\xff"));
                vec![format!("{reply:?}")]
            }
            _ => return None,
        })
    }
}

impl ScriptInterpreter for CatalogScript {
    fn execute(&mut self, line: &str) -> Vec<String> {
        let line = ScriptLine::parse(line, &mut self.now);
        if let Some(output) = self.run_query(&line) {
            return output;
        }
        let op = cluster_op(&line).unwrap_or_else(|| queue_op(&line));
        self.perform(line.invocation(), op)
    }
}
