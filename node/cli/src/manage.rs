//! `show`, `create` and `delete`, from one description of each kind of resource.

use std::io::IsTerminal;

use anyhow::{Context, ensure};
use clap::Args;
use node_client::api::{self, ServiceApi};
use node_client::exit::ExitKind;
use node_client::{ApiConnection, is_not_found};
use serde_json::{Value, json};

use crate::access::SharedAccessFlags;
use crate::{parse, print};
use node_client::{self};

/// An operation, and its input for a resource's identifier.
type Call = (&'static str, fn(Value) -> Value);

pub(crate) struct ManagedKind {
    noun: &'static str,
    /// The command that has this kind's subcommands.
    command: &'static str,
    api: ServiceApi,
    /// The operation, and the member that takes the name.
    create: (&'static str, &'static str),
    describe: Call,
    /// Where the description may be in the output, as JSON pointers.
    description: &'static [&'static str],
    delete: Call,
}

pub(crate) const QUEUE: ManagedKind = ManagedKind {
    noun: "queue",
    command: "queue",
    api: api::SQS,
    create: ("CreateQueue", "QueueName"),
    describe: ("GetQueueAttributes", |id| json!({ "QueueUrl": id, "AttributeNames": ["All"] })),
    description: &["/Attributes"],
    delete: ("DeleteQueue", |id| json!({ "QueueUrl": id })),
};
pub(crate) const TOPIC: ManagedKind = ManagedKind {
    noun: "topic",
    command: "topic",
    api: api::SNS,
    create: ("CreateTopic", "Name"),
    describe: ("GetTopicAttributes", |id| json!({ "TopicArn": id })),
    description: &["/Attributes"],
    delete: ("DeleteTopic", |id| json!({ "TopicArn": id })),
};
pub(crate) const STREAM: ManagedKind = ManagedKind {
    noun: "stream",
    command: "stream",
    api: api::KINESIS,
    create: ("CreateStream", "StreamName"),
    describe: ("DescribeStreamSummary", |id| json!({ "StreamARN": id })),
    description: &["/StreamDescriptionSummary"],
    delete: ("DeleteStream", |id| json!({ "StreamARN": id })),
};
pub(crate) const VIDEO_STREAM: ManagedKind = ManagedKind {
    noun: "video stream",
    command: "video",
    api: api::VIDEO,
    create: ("CreateStream", "StreamName"),
    describe: ("DescribeStream", |id| json!({ "StreamARN": id })),
    description: &["/StreamInfo"],
    delete: ("DeleteStream", |id| json!({ "StreamARN": id })),
};
pub(crate) const DELIVERY_STREAM: ManagedKind = ManagedKind {
    noun: "delivery stream",
    command: "firehose",
    api: api::FIREHOSE,
    create: ("CreateDeliveryStream", "DeliveryStreamName"),
    describe: ("DescribeDeliveryStream", |id| json!({ "DeliveryStreamName": id })),
    description: &["/DeliveryStreamDescription"],
    delete: ("DeleteDeliveryStream", |id| json!({ "DeliveryStreamName": id })),
};
pub(crate) const ALARM: ManagedKind = ManagedKind {
    noun: "alarm",
    command: "alarm",
    api: api::CLOUDWATCH,
    create: ("PutMetricAlarm", "AlarmName"),
    describe: (
        "DescribeAlarms",
        |id| json!({ "AlarmNames": [id], "AlarmTypes": ["MetricAlarm", "CompositeAlarm"] }),
    ),
    description: &["/MetricAlarms/0", "/CompositeAlarms/0"],
    delete: ("DeleteAlarms", |id| json!({ "AlarmNames": [id] })),
};
pub(crate) const SCALING_GROUP: ManagedKind = ManagedKind {
    noun: "group",
    command: "scaling",
    api: api::AUTOSCALING,
    create: ("CreateAutoScalingGroup", "AutoScalingGroupName"),
    describe: ("DescribeAutoScalingGroups", |id| json!({ "AutoScalingGroupNames": [id] })),
    description: &["/AutoScalingGroups/0"],
    delete: (
        "DeleteAutoScalingGroup",
        |id| json!({ "AutoScalingGroupName": id, "ForceDelete": true }),
    ),
};
pub(crate) const TABLE: ManagedKind = ManagedKind {
    noun: "table",
    command: "table",
    api: api::DYNAMODB,
    create: ("CreateTable", "TableName"),
    describe: ("DescribeTable", |id| json!({ "TableName": id })),
    description: &["/Table"],
    delete: ("DeleteTable", |id| json!({ "TableName": id })),
};

impl ManagedKind {
    /// What the service's operations take in place of a name.
    pub(crate) async fn identify(
        &self,
        client: &mut ApiConnection,
        name: &str,
    ) -> anyhow::Result<Value> {
        Ok(Value::String(match self.api.service() {
            "sqs" => {
                let arn = client.resolve("sqs", name).await?;
                client.queue_url(&arn)?
            }
            service @ ("sns" | "kinesis") => client.resolve(service, name).await?,
            // Its ARN includes the time of its creation.
            "kinesisvideo" => {
                let input = json!({ "StreamName": name });
                let found = client.invoke(self.api, "DescribeStream", &input).await?;
                node_client::text(&found["StreamInfo"]["StreamARN"]).to_owned()
            }
            _ => name.to_owned(),
        }))
    }

    pub(crate) async fn describe(
        &self,
        client: &mut ApiConnection,
        name: &str,
    ) -> anyhow::Result<Value> {
        let (operation, input) = self.describe;
        let input = input(self.identify(client, name).await?);
        let output = client.invoke(self.api, operation, &input).await?;
        let found = self.description.iter().find_map(|pointer| output.pointer(pointer));
        let ManagedKind { noun, command, .. } = self;
        let problem = format!("the {noun} {name} does not exist; see `millrace {command} list`");
        found.cloned().context(ExitKind::NotFound.with_message(problem))
    }

    pub(crate) async fn show(
        &self,
        client: &mut ApiConnection,
        shared: &SharedAccessFlags,
        name: &str,
    ) -> anyhow::Result<()> {
        let description = self.describe(client, name).await?;
        shared.print(&description, print::fields(&description));
        Ok(())
    }

    pub(crate) async fn create(
        &self,
        client: &mut ApiConnection,
        shared: &SharedAccessFlags,
        flags: &CreateFlags,
        defaults: Value,
    ) -> anyhow::Result<()> {
        let (operation, member) = self.create;
        let output = client.invoke(self.api, operation, &flags.input(member, defaults)).await?;
        shared.print_result(&format!("created the {}", self.noun), &flags.name, output)
    }

    pub(crate) async fn delete(
        &self,
        client: &mut ApiConnection,
        shared: &SharedAccessFlags,
        flags: &DeleteFlags,
    ) -> anyhow::Result<()> {
        // Some services report success for a misspelled name.
        match self.describe(client, &flags.name).await {
            Err(error) if is_not_found(&error) => return Err(error),
            _ => flags.confirm(self.noun)?,
        }
        let (operation, input) = self.delete;
        let input = input(self.identify(client, &flags.name).await?);
        let output = client.invoke(self.api, operation, &input).await?;
        shared.print_result(&format!("deleted the {}", self.noun), &flags.name, output)
    }
}

/// Flags of each `create`.
#[derive(Args, Debug)]
#[group(skip)]
pub struct CreateFlags {
    /// The name.
    pub(crate) name: String,
    /// More members for AWS's operation, as a JSON object or @FILE. They override other flags.
    #[arg(long, value_name = "JSON", value_parser = parse::object)]
    input: Option<Value>,
}

impl CreateFlags {
    /// Adds `--input` to an object, and the name as `member`.
    pub(crate) fn input(&self, member: &str, mut defaults: Value) -> Value {
        if let Some(input) = &self.input {
            merge(&mut defaults, input);
        }
        defaults[member] = json!(self.name);
        defaults
    }
}

fn merge(into: &mut Value, from: &Value) {
    match from.as_object().filter(|_| into.is_object()) {
        Some(members) => members.iter().for_each(|(name, value)| merge(&mut into[name], value)),
        None => *into = from.clone(),
    }
}

/// Flags of each `delete`.
#[derive(Args, Debug)]
pub struct DeleteFlags {
    /// The name.
    pub(crate) name: String,
    /// Do not ask for confirmation. Only a terminal is ever asked.
    #[arg(long, short)]
    yes: bool,
}

impl DeleteFlags {
    pub(crate) fn confirm(&self, noun: &str) -> anyhow::Result<()> {
        if !self.yes && std::io::stdin().is_terminal() {
            eprint!("Delete the {noun} {}? [y/N] ", self.name);
            let mut answer = String::new();
            std::io::stdin().read_line(&mut answer)?;
            ensure!(matches!(answer.trim(), "y" | "Y" | "yes"), "nothing was deleted");
        }
        Ok(())
    }
}
