//! `DiscoverInputSchema`: samples a stream or an object with the rights of a role.

use std::time::Duration;

use api_analytics::errors::{ensure, invalid};
use api_analytics::*;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, service_unavailable};
use futures::TryStreamExt;
use node_core::access::{ConditionKeys, Requester};
use node_core::service::Backend;
use raft::command::shard::ReadRecords;
use tokio::time::Instant;

use crate::control::applications::assume;
use crate::record::S3Object;
use crate::{Context, Result, code, store};

mod schema;

const SAMPLE_BYTES: usize = 256 << 10;
/// How long `NOW` waits for a record, and the pause between two looks.
const WAIT: Duration = Duration::from_secs(5);
const PAUSE: Duration = Duration::from_millis(500);

pub(crate) async fn discover_input_schema(
    context: &Context<'_>,
    input: DiscoverInputSchemaInput,
) -> Result<DiscoverInputSchemaOutput> {
    ensure(
        input.input_processing_configuration.is_none(),
        "InputProcessingConfiguration is not supported.",
    )?;
    context.catch_up().await?;
    let any = store::key(&context.call.caller, "*");
    let role = assume(context.backend, &any, &input.service_execution_role)?;
    let position = input.input_starting_position_configuration;
    let position = position.and_then(|it| it.input_starting_position);
    let sample = match (input.resource_arn, input.s3_configuration) {
        (Some(arn), None) => sample_stream(context.backend, &role, &arn, position).await?,
        (None, Some(object)) => sample_object(context, &role, object).await?,
        _ => return Err(invalid("Specify either ResourceARN or S3Configuration.")),
    };
    schema::infer(sample).ok_or_else(|| {
        let message = "Unable to detect a schema: the sample has no JSON objects or CSV rows.";
        ApiError::new(&specs::UNABLE_TO_DETECT_SCHEMA, message)
    })
}

/// Records of the first shard that has any.
async fn sample_stream(
    backend: &Backend,
    role: &Requester,
    text: &str,
    position: Option<InputStartingPosition>,
) -> Result<Vec<String>> {
    let unknown = || invalid(format!("{text} is not a Kinesis stream that the role may read."));
    let arn = Arn::parse(text).filter(|arn| arn.service == "kinesis").ok_or_else(unknown)?;
    let name = arn.resource.strip_prefix("stream/").ok_or_else(unknown)?;
    let stream = backend.catalog.resource_at::<node_streams::ParsedStream>(arn, name);
    let target = node_streams::target(&backend.catalog, arn);
    let (stream, target) = stream.zip(target).ok_or_else(unknown)?;
    for action in ["kinesis:GetShardIterator", "kinesis:GetRecords"] {
        backend
            .access
            .check(role, action, &target, &ConditionKeys::default())
            .map_err(|_| unknown())?;
    }
    let since_ms = match position {
        None | Some(InputStartingPosition::TrimHorizon) => 0,
        Some(InputStartingPosition::Now) => store::now_ms(backend)?,
        Some(_) => return Err(invalid("InputStartingPosition must be NOW or TRIM_HORIZON.")),
    };
    let (end, mut opener) = (Instant::now() + WAIT, backend.sealer.opener(None, Some(role)));
    loop {
        for shard in stream.partitions.iter() {
            let question = ReadRecords {
                since_ms,
                records_max: schema::ROWS_MAX as u32,
                bytes_max: SAMPLE_BYTES as u64,
                ..ReadRecords::default()
            };
            let read = backend.internal().records(shard, question, Duration::ZERO).await;
            let Ok(Ok(read)) = read else {
                return Err(service_unavailable());
            };
            let mut sample = Vec::new();
            for mut record in read.records {
                if record.is_envelope {
                    opener.open(&mut record.data).await.map_err(|it| invalid(it.to_string()))?;
                }
                sample.extend(start_of(&record.data));
            }
            if !sample.is_empty() {
                return Ok(sample);
            }
        }
        if since_ms == 0 || Instant::now() > end {
            return Ok(Vec::new());
        }
        tokio::time::sleep(PAUSE).await;
    }
}

async fn sample_object(
    context: &Context<'_>,
    role: &Requester,
    S3Configuration { bucket_arn, file_key }: S3Configuration,
) -> Result<Vec<String>> {
    let object = S3Object { bucket_arn, key: file_key, version: None };
    let mut pieces = code::open(context, role, &object).await?.1.into_stream();
    let mut data = Vec::new();
    while data.len() <= SAMPLE_BYTES
        && let Some(piece) = pieces.try_next().await.map_err(|_| service_unavailable())?
    {
        data.extend_from_slice(&piece);
    }
    Ok(Vec::from_iter(start_of(&data)))
}

/// The data, if it is text. Long data is cut after a line or a JSON object.
fn start_of(mut data: &[u8]) -> Option<String> {
    if let Some(start) = data.get(..=SAMPLE_BYTES) {
        data = &start[..=start.iter().rposition(|byte| b"\n}".contains(byte))?];
    }
    Some(str::from_utf8(data).ok()?.trim_start_matches('\u{feff}').to_owned())
}
