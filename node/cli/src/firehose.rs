//! `millrace firehose`: delivery streams from the command line.

use api_wire::timestamp::utc;
use base64::prelude::{BASE64_STANDARD, Engine};
use clap::{Args, Subcommand};
use indicatif::HumanBytes;
use node_client::api::FIREHOSE;
use node_client::{ApiConnection, text};
use raft::env::Env;
use serde_json::{Value, json};

use crate::access::{SharedAccessFlags, items, role_arn};
use crate::manage::{CreateFlags, DELIVERY_STREAM, DeleteFlags};
use crate::payload::InputPayloads;

/// AWS's default. The hints come as a pair.
const BUFFER_MIB: u32 = 5;

/// The subcommands of `firehose`.
#[derive(Subcommand, Debug)]
pub enum FirehoseCommand {
    /// List the delivery streams in the region.
    List,
    /// Create a delivery stream (CreateDeliveryStream).
    Create {
        /// The name and further settings.
        #[command(flatten)]
        create: CreateFlags,
        /// The source and the bucket.
        #[command(flatten)]
        route: S3DeliveryFlags,
    },
    /// Show a delivery stream's destination, backlog, next flush and last error.
    Show {
        /// The delivery stream's name.
        stream: String,
    },
    /// Put a record, and print its id. Only --lines ends each record with a newline.
    Put {
        /// The delivery stream's name.
        stream: String,
        /// The record's data.
        #[command(flatten)]
        data: InputPayloads,
    },
    /// Delete a delivery stream and its undelivered records.
    Delete(DeleteFlags),
}

impl FirehoseCommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let mut connection = shared.target.client(env).await?;
        match self {
            FirehoseCommand::List => {
                let names = list(&mut connection).await?;
                shared.print(&json!(names), names);
            }
            FirehoseCommand::Show { stream } => {
                let input = json!({ "DeliveryStreamName": stream });
                let mut all = connection.invoke(FIREHOSE, "DescribeDeliveryStream", &input).await?;
                all["Status"] = connection.invoke(FIREHOSE, "GetDeliveryStatus", &input).await?;
                shared.print(&all, summary(&all["DeliveryStreamDescription"], &all["Status"]));
            }
            FirehoseCommand::Create { create, route } => {
                let input = route.input(&mut connection).await?;
                DELIVERY_STREAM.create(&mut connection, shared, create, input).await?
            }
            FirehoseCommand::Delete(flags) => {
                DELIVERY_STREAM.delete(&mut connection, shared, flags).await?
            }
            FirehoseCommand::Put { stream, data } => {
                let put = async |mut record: Vec<u8>| {
                    // An object is its records, one after another.
                    record.extend(data.lines.then_some(b'\n'));
                    let record = json!({ "Data": BASE64_STANDARD.encode(record) });
                    let input = json!({ "DeliveryStreamName": stream, "Record": record });
                    let put = connection.invoke(FIREHOSE, "PutRecord", &input).await?;
                    let id = text(&put["RecordId"]).to_owned();
                    Ok((put, id))
                };
                data.send(shared, put).await?;
            }
        }
        Ok(())
    }
}

/// The flags of `create` for a delivery to S3.
#[derive(Args, Debug)]
pub struct S3DeliveryFlags {
    /// Deliver to this bucket. Other destinations need --input.
    #[arg(long, required_unless_present = "input", requires = "role")]
    bucket: Option<String>,
    /// The name or ARN of the role that writes the bucket and reads the stream.
    #[arg(long, requires = "bucket")]
    role: Option<String>,
    /// Read the stream with this name or ARN [default: take direct puts].
    #[arg(long, requires = "bucket")]
    stream: Option<String>,
    /// The start of each object's key.
    #[arg(long, requires = "bucket")]
    prefix: Option<String>,
    /// Write an object at least this often.
    #[arg(long, value_name = "SECONDS", default_value_t = 300, requires = "bucket")]
    interval: u32,
    /// Compress the objects.
    #[arg(long, requires = "bucket")]
    gzip: bool,
}

impl S3DeliveryFlags {
    async fn input(&self, client: &mut ApiConnection) -> anyhow::Result<Value> {
        let Some((bucket, role)) = self.bucket.as_ref().zip(self.role.clone()) else {
            return Ok(json!({}));
        };
        let role = role_arn(client, role).await?;
        let partition = api_wire::arn::partition_of(client.region());
        let mut input = json!({ "ExtendedS3DestinationConfiguration": {
            "BucketARN": format!("arn:{partition}:s3:::{}", crate::print::name(bucket)),
            "RoleARN": role,
            "Prefix": self.prefix,
            "BufferingHints": { "IntervalInSeconds": self.interval, "SizeInMBs": BUFFER_MIB },
            "CompressionFormat": self.gzip.then_some("GZIP"),
        }});
        if let Some(stream) = &self.stream {
            let stream = client.resolve("kinesis", stream).await?;
            input["DeliveryStreamType"] = "KinesisStreamAsSource".into();
            input["KinesisStreamSourceConfiguration"] =
                json!({ "KinesisStreamARN": stream, "RoleARN": role });
        }
        Ok(input)
    }
}

async fn list(connection: &mut ApiConnection) -> anyhow::Result<Vec<String>> {
    let mut names = Vec::new();
    loop {
        let input = json!({ "Limit": 1000, "ExclusiveStartDeliveryStreamName": names.last() });
        let page = connection.invoke(FIREHOSE, "ListDeliveryStreams", &input).await?;
        names.extend(items(&page["DeliveryStreamNames"]).map(|name| text(name).to_owned()));
        if page["HasMoreDeliveryStreams"] != true {
            return Ok(names);
        }
    }
}

fn summary(stream: &Value, status: &Value) -> Vec<String> {
    let source = stream["Source"]["KinesisStreamSourceDescription"]["KinesisStreamARN"].as_str();
    let destination = &stream["Destinations"][0];
    let http = destination.get("HttpEndpointDestinationDescription");
    let search = destination.get("AmazonopensearchserviceDestinationDescription");
    let own = http.or(search).unwrap_or(&destination["ExtendedS3DestinationDescription"]);
    let destination_name = match text(&own["BucketARN"]).rsplit_once(':') {
        Some((_, bucket)) => format!("s3://{bucket}/{}", text(&own["Prefix"])),
        None if search.is_some() => {
            format!("index {} at {}", text(&own["IndexName"]), text(&own["ClusterEndpoint"]))
        }
        None => text(&own["EndpointConfiguration"]["Url"]).to_owned(),
    };
    let hints = &own["BufferingHints"];
    let bytes = HumanBytes(status["BacklogBytes"].as_u64().unwrap_or_default());
    let flush = status["NextFlush"].as_f64().map(|seconds| utc(seconds as u64 * 1000).to_string());
    // An error may quote a foreign server, which must not control the terminal.
    let error = status["LastError"].as_str().unwrap_or("none").replace(char::is_control, " ");
    vec![
        format!("ARN:          {}", text(&stream["DeliveryStreamARN"])),
        format!("Source:       {}", source.unwrap_or("direct put")),
        format!("Destination:  {destination_name}"),
        format!("Hints:        {} MiB or {} s", hints["SizeInMBs"], hints["IntervalInSeconds"]),
        format!("Buffers:      {}", status["Partitions"]),
        format!("Backlog:      {} records, {bytes}", status["BacklogRecords"]),
        format!("Next flush:   {}", flush.as_deref().unwrap_or("none")),
        format!("Last error:   {error}"),
    ]
}
