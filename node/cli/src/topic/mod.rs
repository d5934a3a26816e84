//! `millrace topic`: topics from the command line.

use clap::Subcommand;
use node_client::api::SNS;
use node_client::text;
use raft::env::Env;
use serde_json::json;

use crate::access::SharedAccessFlags;
use crate::manage::{CreateFlags, DeleteFlags, TOPIC};
use crate::parse::{MessageFlags, OutgoingAttributes};
use crate::payload::{PayloadFlags, utf8};
use crate::peek::{PeekFlags, SelectorFlags};
use crate::print;

mod inspect;
mod subscribe;
mod tail;

/// The subcommands of `topic`.
#[derive(Subcommand, Debug)]
pub enum TopicSubcommand {
    /// List the topics in the region.
    List,
    /// Create a topic (CreateTopic). A name that ends with .fifo makes a FIFO topic.
    Create(CreateFlags),
    /// Show a topic's attributes, and the deliveries and trouble of each subscription.
    Show {
        /// The name.
        topic: String,
    },
    /// Publish a message.
    Publish {
        /// The topic's name.
        topic: String,
        /// The message.
        #[command(flatten)]
        message: MessageFlags,
    },
    /// Show which subscriptions would get a message, and why. Nothing is published.
    TestFilters {
        /// The topic's name.
        topic: String,
        /// The message's body.
        #[command(flatten)]
        body: PayloadFlags,
        /// Its attributes.
        #[command(flatten)]
        attributes: OutgoingAttributes,
    },
    /// Show messages in a FIFO topic's archive. For other topics, use `tail`.
    Peek {
        /// The topic's name or ARN.
        topic: String,
        /// How to show messages.
        #[command(flatten)]
        viewer: PeekFlags,
        /// Which messages to show.
        #[command(flatten)]
        selector: SelectorFlags,
    },
    /// Subscribe a queue, function, delivery stream, URL, address, phone or device to a topic.
    ///
    /// It also allows the topic in the policy of a queue or function.
    Subscribe(subscribe::SubscribeFlags),
    /// Print published messages until interrupted.
    Tail(tail::TopicTailFlags),
    /// Delete a topic with its subscriptions and its archive.
    Delete(DeleteFlags),
}

impl TopicSubcommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let client = &mut shared.target.client(env).await?;
        match self {
            TopicSubcommand::List => {
                let topics = client.list(SNS, "ListTopics", "Topics", ["NextToken"; 2]).await?;
                let names = topics.iter().map(|topic| print::name(text(&topic["TopicArn"])));
                shared.print(&json!(topics), names.map(str::to_owned));
            }
            TopicSubcommand::Create(flags) => {
                let fifo = flags.name.ends_with(".fifo").then(|| json!({ "FifoTopic": "true" }));
                TOPIC.create(client, shared, flags, json!({ "Attributes": fifo })).await?;
            }
            TopicSubcommand::Show { topic } => inspect::show(client, shared, topic).await?,
            TopicSubcommand::Publish { topic, message } => {
                let arn = TOPIC.identify(client, topic).await?;
                let publish = async |body| {
                    let mut input = message.input("Message", body)?;
                    input["TopicArn"] = arn.clone();
                    let published = client.invoke(SNS, "Publish", &input).await?;
                    let id = text(&published["MessageId"]).to_owned();
                    Ok((published, id))
                };
                message.bodies.send(shared, publish).await?;
            }
            TopicSubcommand::TestFilters { topic, body, attributes } => {
                let body = utf8(body.read()?)?;
                inspect::test_filters(client, shared, topic, &body, attributes).await?
            }
            TopicSubcommand::Peek { topic, viewer, selector } => {
                let peek = selector.of(client.resolve("sns", topic).await?);
                viewer.run(client, shared, peek).await?;
            }
            TopicSubcommand::Subscribe(subscribe) => subscribe.run(env, client, shared).await?,
            TopicSubcommand::Tail(tail) => tail::run(env, client, shared, tail).await?,
            TopicSubcommand::Delete(flags) => TOPIC.delete(client, shared, flags).await?,
        }
        Ok(())
    }
}
