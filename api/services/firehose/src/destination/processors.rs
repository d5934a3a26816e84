//! `ProcessingConfiguration` and `DynamicPartitioningConfiguration`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::str::FromStr;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};

use super::members::{LARGE_BUFFER_BYTES, MIB, is_enabled, items, retry_seconds};
use crate::errors::{ensure, invalid};
use crate::keys::{FROM_FUNCTION, FROM_QUERY};
use crate::settings::{
    BucketDestination, BufferLimits, Deaggregation, DeliverySettings, ProcessingSteps,
    TransformFunction,
};

/// Adds the parameters that AWS always shows, in AWS's order. `role` is the destination's.
pub(super) fn complete(part: &mut Value, role: Option<&str>) {
    let defaults = [
        ("LambdaArn", None),
        ("NumberOfRetries", Some("3")),
        ("RoleArn", role),
        ("BufferSizeInMBs", Some("1")),
        ("BufferIntervalInSeconds", Some("60")),
    ];
    for processor in part["Processors"].as_array_mut().into_iter().flatten() {
        let mut all = Vec::from_iter(items(&processor["Parameters"]).cloned());
        if processor["Type"] == "Lambda" {
            for (name, default) in defaults {
                if default.is_some() && !all.iter().any(|pair| pair["ParameterName"] == name) {
                    all.push(json!({"ParameterName": name, "ParameterValue": default}));
                }
            }
            all.sort_by_key(|pair| defaults.iter().position(|own| pair["ParameterName"] == own.0));
        }
        processor["Parameters"] = all.into();
    }
}

/// Reads processors after [`complete`]. `role` invokes a function that has no `RoleArn`.
pub(super) fn parse(
    part: &Value,
    partitioning: &Value,
    role: &str,
) -> Result<ProcessingSteps, ApiError> {
    let mut all =
        ProcessingSteps { partitioned: is_enabled(partitioning), ..ProcessingSteps::default() };
    if all.partitioned {
        all.partition_retry_seconds = retry_seconds(partitioning);
    }
    ensure(items(&part["Processors"]).count() <= 5, "At most 5 processors are allowed.")?;
    let mut seen = BTreeSet::new();
    for processor in items(&part["Processors"]).filter(|_| is_enabled(part)) {
        let kind = processor["Type"].as_str().unwrap_or_default();
        ensure(seen.insert(kind), format!("The processor {kind} occurs twice."))?;
        let mut parameters = Parameters::of(processor)?;
        match kind {
            "RecordDeAggregation" => all.deaggregation = Some(parameters.deaggregation()?),
            "Lambda" => all.function = Some(parameters.function(role)?),
            "MetadataExtraction" => {
                let engine = parameters.required("JsonParsingEngine")?;
                ensure(engine == "JQ-1.6", "JsonParsingEngine must be JQ-1.6.")?;
                all.query = Some(parameters.required("MetadataExtractionQuery")?.to_owned());
            }
            "AppendDelimiterToRecord" => {
                // A parameter cannot be blank, so a newline is written as a backslash and an n.
                let given = parameters.0.remove("Delimiter").unwrap_or("\n");
                let delimiter =
                    given.replace("\\n", "\n").replace("\\r", "\r").replace("\\t", "\t");
                // Each record grows by it, even an empty one.
                ensure(delimiter.len() <= 16, "Delimiter must have at most 16 bytes.")?;
                all.delimiter = Some(delimiter.into_bytes());
            }
            _ => return Err(invalid(format!("The processor Type {kind} is not supported."))),
        }
        if let Some(name) = parameters.0.keys().next() {
            return Err(invalid(format!("The parameter {name} does not apply to {kind}.")));
        }
    }
    Ok(all)
}

/// Checks that the processors, the prefixes and the buffer agree about dynamic partitioning.
pub(super) fn check(settings: &DeliverySettings) -> Result<(), ApiError> {
    let DeliverySettings { processing, bucket, .. } = settings;
    ensure(
        !settings.backup.as_ref().is_some_and(BucketDestination::has_keys),
        "The prefix of a backup cannot contain partition keys.",
    )?;
    if !processing.partitioned {
        return ensure(
            processing.query.is_none() && processing.deaggregation.is_none() && !bucket.has_keys(),
            "MetadataExtraction, RecordDeAggregation and partition keys need Dynamic Partitioning.",
        );
    }
    ensure(
        settings.buffering.bytes >= LARGE_BUFFER_BYTES,
        "BufferingHints.SizeInMBs must be at least 64 when Dynamic Partitioning is enabled.",
    )?;
    ensure(
        bucket.has_keys(),
        "S3 Prefix should contain Dynamic Partitioning namespaces when Dynamic Partitioning is \
         enabled",
    )?;
    ensure(
        processing.query.is_some() || bucket.key_names(FROM_QUERY).is_empty(),
        "partitionKeyFromQuery needs the processor MetadataExtraction.",
    )?;
    ensure(
        processing.function.is_some() || bucket.key_names(FROM_FUNCTION).is_empty(),
        "partitionKeyFromLambda needs the processor Lambda.",
    )
}

/// The parameters of a processor that have not been used yet.
struct Parameters<'a>(BTreeMap<&'a str, &'a str>);

impl<'a> Parameters<'a> {
    fn of(processor: &'a Value) -> Result<Parameters<'a>, ApiError> {
        let mut all = BTreeMap::new();
        for pair in items(&processor["Parameters"]) {
            let [name, value] =
                ["ParameterName", "ParameterValue"].map(|key| pair[key].as_str().unwrap_or(""));
            ensure(
                all.insert(name, value).is_none(),
                format!("The parameter {name} occurs twice."),
            )?;
        }
        Ok(Parameters(all))
    }

    fn deaggregation(&mut self) -> Result<Deaggregation, ApiError> {
        match self.required("SubRecordType")? {
            "JSON" => Ok(Deaggregation::Json),
            "DELIMITED" => BASE64_STANDARD
                .decode(self.required("Delimiter")?)
                .map(Deaggregation::Delimited)
                .map_err(|_| invalid("The Delimiter of RecordDeAggregation must be base64.")),
            _ => Err(invalid("SubRecordType must be JSON or DELIMITED.")),
        }
    }

    fn function(&mut self, role: &'a str) -> Result<TransformFunction, ApiError> {
        let arn = self.required("LambdaArn")?;
        let parsed = Arn::parse(arn).filter(|arn| arn.service == "lambda");
        let name = parsed.and_then(|arn| arn.resource.strip_prefix("function:"));
        let is_plain = arn.chars().all(|c| c.is_ascii_alphanumeric() || "-_:$".contains(c));
        ensure(
            is_plain && name.is_some_and(|name| (1..=256).contains(&name.len())),
            "LambdaArn must be the ARN of a function.",
        )?;
        let size = self.number::<f64>("BufferSizeInMBs", 0.2, 3.0)?;
        Ok(TransformFunction {
            arn: arn.to_owned(),
            role_arn: self.0.remove("RoleArn").unwrap_or(role).to_owned(),
            retries: self.number("NumberOfRetries", 0, 300)?,
            buffering: BufferLimits {
                bytes: (size * MIB as f64) as u64,
                interval_seconds: self.number("BufferIntervalInSeconds", 0, 900)?,
            },
        })
    }

    fn required(&mut self, name: &str) -> Result<&'a str, ApiError> {
        self.0.remove(name).ok_or_else(|| invalid(format!("The parameter {name} is missing.")))
    }

    fn number<T>(&mut self, name: &str, min: T, max: T) -> Result<T, ApiError>
    where
        T: FromStr + PartialOrd + Display,
    {
        let number = self.required(name)?.parse::<T>().ok();
        let number = number.filter(|number| min <= *number && *number <= max);
        number.ok_or_else(|| invalid(format!("{name} must be a number from {min} to {max}.")))
    }
}
