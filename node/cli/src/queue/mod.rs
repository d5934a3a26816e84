//! `millrace queue`: queues from the command line.

use api_admin::{Peek, State};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, Subcommand};
use node_client::{sibling_arn, text};
use raft::env::Env;
use serde_json::json;

use self::change::{QueueChangeAction, QueueChangeFlags, RedriveFlags};
use crate::access::SharedAccessFlags;
use crate::manage::{DeleteFlags, QUEUE};
use crate::parse::MessageFlags;
use crate::peek::{PeekFlags, SelectorFlags};

mod change;
mod create;
mod inspect;
mod receive;

/// The subcommands of `queue`.
#[derive(Subcommand, Debug)]
pub enum QueueSubcommand {
    /// List the queues in the region, with their depths, rates and trouble.
    List,
    /// Create a queue, and print its URL.
    Create(create::CreateQueueFlags),
    /// Change a queue's attributes. The others stay as they are.
    Update(create::UpdateQueueFlags),
    /// Show a queue's attributes.
    Show {
        /// The queue's name or ARN.
        queue: String,
    },
    /// Send a message, and print its id.
    Send {
        /// The queue's name or ARN.
        queue: String,
        /// The message.
        #[command(flatten)]
        message: MessageFlags,
        /// Hide the message for this long [default: the queue's delay].
        #[arg(long, value_name = "SECONDS")]
        delay: Option<u32>,
    },
    /// Receive messages as a consumer does. This hides them, and raises their receive counts.
    Receive(receive::ReceiveFlags),
    /// Show messages without changing them. --output json has whole bodies and attributes.
    Peek {
        /// The queue's name or ARN.
        queue: String,
        /// Count all dead letters by source, cause and hour.
        #[arg(long)]
        #[arg(conflicts_with_all = ["follow", "SelectorFlags", "state", "source", "cause"])]
        #[arg(conflicts_with_all = ["dead_since", "dead_until"])]
        summary: bool,
        /// How to show messages.
        #[command(flatten)]
        viewer: PeekFlags,
        /// Which messages to show.
        #[command(flatten)]
        selector: QueueSelector,
    },
    /// Explain why a queue is stuck, and how to fix it. Exits with 8 if it finds trouble.
    Why {
        /// The queue's name or ARN.
        queue: String,
    },
    /// Move selected dead letters back to their sources, or to another queue.
    Redrive {
        /// The destination and the edit.
        #[command(flatten)]
        redrive: RedriveFlags,
        /// The selection and the pace.
        #[command(flatten)]
        change: QueueChangeFlags,
    },
    /// Make selected in-flight messages visible now.
    Release(QueueChangeFlags),
    /// Delete selected messages.
    DeleteMessages(QueueChangeFlags),
    /// Delete all messages of a queue.
    Purge(DeleteFlags),
    /// Delete a queue and its messages.
    Delete(DeleteFlags),
}

impl QueueSubcommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let client = &mut shared.target.client(env).await?;
        match self {
            QueueSubcommand::List => inspect::list(client, shared).await,
            QueueSubcommand::Create(create) => create.run(client, shared).await,
            QueueSubcommand::Update(update) => update.run(client, shared).await,
            QueueSubcommand::Show { queue } => QUEUE.show(client, shared, queue).await,
            QueueSubcommand::Send { queue, message, delay } => {
                let url = QUEUE.identify(client, queue).await?;
                let send = async |body| {
                    let mut input = message.input("MessageBody", body)?;
                    (input["QueueUrl"], input["DelaySeconds"]) = (url.clone(), json!(delay));
                    let sent = client.call_sqs("SendMessage", &input).await?;
                    let id = text(&sent["MessageId"]).to_owned();
                    Ok((sent, id))
                };
                message.bodies.send(shared, send).await
            }
            QueueSubcommand::Receive(receive) => receive.run(client, shared).await,
            QueueSubcommand::Peek { queue, summary, viewer, selector } => {
                let arn = client.resolve("sqs", queue).await?;
                if *summary {
                    inspect::summarize(client, shared, arn).await
                } else {
                    viewer.run(client, shared, selector.of(arn)).await
                }
            }
            QueueSubcommand::Why { queue } => inspect::diagnose(client, shared, queue).await,
            QueueSubcommand::Redrive { redrive, change } => {
                change.run(client, shared, QueueChangeAction::Redrive(redrive)).await
            }
            QueueSubcommand::Release(change) => {
                change.run(client, shared, QueueChangeAction::Release).await
            }
            QueueSubcommand::DeleteMessages(change) => {
                change.run(client, shared, QueueChangeAction::Delete).await
            }
            QueueSubcommand::Purge(purge) => {
                let input = json!({ "QueueUrl": QUEUE.identify(client, &purge.name).await? });
                purge.confirm("messages of")?;
                client.call_sqs("PurgeQueue", &input).await?;
                shared.print_result("purged the queue", &purge.name, json!({}))
            }
            QueueSubcommand::Delete(delete) => QUEUE.delete(client, shared, delete).await,
        }
    }
}

/// Selects messages of a queue.
#[derive(Args, Debug)]
pub struct QueueSelector {
    #[command(flatten)]
    common: SelectorFlags,
    /// The message's state.
    #[arg(long, value_parser = states())]
    state: Option<State>,
    /// Dead letters from this source: a queue's name, or an ARN.
    #[arg(long)]
    source: Option<String>,
    /// Dead letters with this cause, as `peek --summary` shows it.
    #[arg(long)]
    cause: Option<String>,
    /// Dead letters that died at or after this time.
    #[arg(long, value_name = "TIME", value_parser = node_client::parse_time)]
    dead_since: Option<u64>,
    /// Dead letters that died before this time.
    #[arg(long, value_name = "TIME", value_parser = node_client::parse_time)]
    dead_until: Option<u64>,
}

impl QueueSelector {
    fn of(&self, arn: String) -> Peek {
        Peek {
            state: self.state,
            source_arn: self.source.as_ref().map(|source| sibling_arn(&arn, source)),
            cause: self.cause.clone(),
            dead_start_time: self.dead_since,
            dead_end_time: self.dead_until,
            ..self.common.of(arn)
        }
    }
}

fn states() -> impl TypedValueParser<Value = State> {
    PossibleValuesParser::new(["visible", "in-flight", "delayed"])
        .try_map(|name| serde_json::from_value::<State>(name.into()))
}
