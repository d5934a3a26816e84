//! A stream's destination as its user wrote it, and the checks that turn it into [`Settings`].
//!
//! AWS's model has three nearly equal structures for a destination: to create, to update and to
//! describe it. All three are one JSON document here. The generated code has checked its types.

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::errors::{ensure, invalid};
use crate::formats::Compression;
use crate::settings::{Bucket, Buffering, Endpoint, Settings};
use members::{MIB, is_enabled, items, required, text};

mod conversion;
mod members;
mod processors;

/// The id of a stream's only destination.
pub const DESTINATION_ID: &str = "destinationId-000000000001";
const BACKUP: &str = "S3BackupDescription";
const PLAIN_S3: &str = "S3DestinationDescription";
const CONVERSION: &str = "DataFormatConversionConfiguration";
const PARTITIONING: &str = "DynamicPartitioningConfiguration";

/// A destination, or an update of one. It has no `Debug`, because it may hold an access key.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Destination {
    is_http: bool,
    /// The members that were given, under the names that they have in a description.
    given: Value,
}

impl Destination {
    /// The destination in the input of `CreateDeliveryStream` or `UpdateDestination`.
    ///
    /// # Errors
    /// Unless there is exactly one, for S3 or an HTTP endpoint.
    pub fn of_request(input: &impl Serialize) -> Result<Destination, ApiError> {
        let input = json!(input);
        let members = input.as_object().into_iter().flatten();
        let all = Vec::from_iter(members.filter_map(|(name, given)| {
            given.is_object().then_some((name.split_once("Destination")?.0, given))
        }));
        let [(kind, given)] = all[..] else {
            return Err(invalid(
                "Exactly one destination configuration is supported for a Firehose",
            ));
        };
        ensure(
            matches!(kind, "S3" | "ExtendedS3" | "HttpEndpoint"),
            format!("The destination {kind} is not supported. Use S3 or an HTTP endpoint."),
        )?;
        let mut renamed = json!({});
        for (name, value) in given.as_object().into_iter().flatten() {
            let name = match name.as_str() {
                "S3BackupConfiguration" | "S3BackupUpdate" => BACKUP,
                "S3Configuration" | "S3Update" => PLAIN_S3,
                name => name,
            };
            renamed[name] = value.clone();
        }
        for part in [&renamed, &renamed[BACKUP], &renamed[PLAIN_S3]] {
            check_part(part)?;
        }
        Ok(Destination { is_http: kind == "HttpEndpoint", given: renamed })
    }

    /// This destination after an update. An update of another type replaces it.
    ///
    /// # Errors
    /// If a new URL would get the old access key, which the caller need not know.
    pub fn updated(&self, update: &Destination) -> Result<Destination, ApiError> {
        let [old, given] = [self, update].map(|own| &own.given["EndpointConfiguration"]);
        let moves = given.is_object() && given["Url"] != old["Url"];
        ensure(
            !moves || text(&old["AccessKey"]).is_none() || given["AccessKey"].is_string(),
            "An update of Url must also have AccessKey. An empty one removes the key.",
        )?;
        let mut new = update.clone();
        if self.is_http == update.is_http {
            fill(&mut new.given, &self.given);
        }
        Ok(new)
    }

    /// The model's `DestinationDescription`. It lacks the access key.
    pub fn description(&self) -> Value {
        let mut all = self.complete();
        if self.is_http {
            if let Some(endpoint) = all["EndpointConfiguration"].as_object_mut() {
                endpoint.remove("AccessKey");
            }
            return json!({"DestinationId": DESTINATION_ID, "HttpEndpointDestinationDescription": all});
        }
        let (mut plain, defaults) = (all.as_object().cloned().unwrap_or_default(), s3_defaults());
        plain.retain(|name, _| {
            name.ends_with("ARN") || name.ends_with("Prefix") || defaults.get(name).is_some()
        });
        json!({
            "DestinationId": DESTINATION_ID,
            PLAIN_S3: plain,
            "ExtendedS3DestinationDescription": all,
        })
    }

    /// The settings of `stream` with this destination.
    ///
    /// # Errors
    /// `InvalidArgumentException` if options are missing, unsupported or in conflict.
    pub fn settings(&self, stream: Settings) -> Result<Settings, ApiError> {
        let all = self.complete();
        let main = bucket(if self.is_http { &all[PLAIN_S3] } else { &all })?;
        let role = all["RoleARN"].as_str().unwrap_or(&main.role_arn);
        let settings = Settings {
            buffering: buffering(&all),
            processing: processors::parse(
                &all["ProcessingConfiguration"],
                &all[PARTITIONING],
                role,
            )?,
            endpoint: self.is_http.then(|| endpoint(&all)).transpose()?,
            conversion: conversion::parse(&all[CONVERSION], &stream.arn)?,
            backup: match all["S3BackupMode"].as_str() {
                Some("Enabled") => {
                    ensure(all[BACKUP].is_object(), "S3BackupMode needs S3BackupConfiguration.")?;
                    Some(bucket(&all[BACKUP])?)
                }
                Some("AllData") => Some(main.clone()),
                _ => None,
            },
            bucket: main,
            ..stream
        };
        processors::check(&settings)?;
        conversion::check(&settings)?;
        Ok(settings)
    }

    /// The given members and AWS's defaults.
    fn complete(&self) -> Value {
        let mut all = self.given.clone();
        for name in [BACKUP, PLAIN_S3] {
            if let Some(part) = all.get_mut(name) {
                fill(part, &s3_defaults());
            }
        }
        if let Some(part) = all.get_mut(CONVERSION) {
            fill(part, &json!({"Enabled": true}));
        }
        if let Some(part) = all.get_mut(PARTITIONING) {
            fill(part, &json!({"Enabled": false, "RetryOptions": {"DurationInSeconds": 300}}));
        }
        let is_large = is_enabled(&all[CONVERSION]) || is_enabled(&all[PARTITIONING]);
        let size = if is_large { 128 } else { 5 };
        let shared = json!({
            "BufferingHints": {"SizeInMBs": size, "IntervalInSeconds": 300},
            "CloudWatchLoggingOptions": {"Enabled": false},
            "S3BackupMode": if self.is_http { "FailedDataOnly" } else { "Disabled" },
        });
        let own = match self.is_http {
            true => json!({
                "RequestConfiguration": {"ContentEncoding": "NONE", "CommonAttributes": []},
                "RetryOptions": {"DurationInSeconds": 300},
            }),
            false => s3_defaults(),
        };
        fill(&mut all, &shared);
        fill(&mut all, &own);
        fill(&mut all["ProcessingConfiguration"], &json!({"Enabled": false, "Processors": []}));
        all
    }
}

fn s3_defaults() -> Value {
    json!({
        "BufferingHints": {"SizeInMBs": 5, "IntervalInSeconds": 300},
        "CloudWatchLoggingOptions": {"Enabled": false},
        "CompressionFormat": "UNCOMPRESSED",
        "EncryptionConfiguration": {"NoEncryptionConfig": "NoEncryption"},
    })
}

/// Takes the members that `value` lacks from `fallback`, at any depth.
fn fill(value: &mut Value, fallback: &Value) {
    const NEVER_MERGED: [&str; 3] = ["ProcessingConfiguration", "Deserializer", "Serializer"];
    if value.is_null() {
        *value = fallback.clone();
    } else if let (Value::Object(own), Value::Object(others)) = (value, fallback) {
        for (name, other) in others {
            if !(own.contains_key(name) && NEVER_MERGED.contains(&name.as_str())) {
                fill(own.entry(name).or_insert(Value::Null), other);
            }
        }
    }
}

/// The rules that a destination and the buckets inside it share.
fn check_part(part: &Value) -> Result<(), ApiError> {
    let hints = &part["BufferingHints"];
    ensure(
        hints["SizeInMBs"].is_null() == hints["IntervalInSeconds"].is_null(),
        "BufferingHints must have both SizeInMBs and IntervalInSeconds, or neither.",
    )?;
    ensure(
        !is_enabled(&part["CloudWatchLoggingOptions"]),
        "CloudWatchLoggingOptions is not supported: set Enabled to false. \
         `millrace firehose show` has the last error.",
    )?;
    ensure(
        part["EncryptionConfiguration"]["KMSEncryptionConfig"].is_null(),
        "KMSEncryptionConfig is not supported. Set up encryption in the object store.",
    )?;
    ensure(
        !is_enabled(&part["SecretsManagerConfiguration"]),
        "SecretsManagerConfiguration is not supported. Use AccessKey.",
    )
}

fn buffering(part: &Value) -> Buffering {
    let hint = |name| part["BufferingHints"][name].as_u64().unwrap_or_default();
    Buffering { bytes: hint("SizeInMBs") * MIB, interval_seconds: hint("IntervalInSeconds") }
}

fn bucket(part: &Value) -> Result<Bucket, ApiError> {
    let arn = required(part, "BucketARN")?;
    let bucket = Bucket {
        name: arn.rsplit(':').next().unwrap_or_default().to_owned(),
        role_arn: required(part, "RoleARN")?,
        prefix: text(&part["Prefix"]).unwrap_or_default(),
        error_prefix: text(&part["ErrorOutputPrefix"]).unwrap_or_default(),
        buffering: buffering(part),
        compression: match part["CompressionFormat"].as_str() {
            Some("GZIP") => Compression::Gzip,
            Some("ZIP") => Compression::Zip,
            Some("Snappy") => Compression::Snappy,
            Some("HADOOP_SNAPPY") => Compression::HadoopSnappy,
            _ => Compression::None,
        },
        extension: text(&part["FileExtension"]),
        time_zone: text(&part["CustomTimeZone"]),
    };
    ensure(!bucket.name.starts_with('.'), "BucketARN does not name a bucket.")?;
    bucket.check().map(|()| bucket)
}

fn endpoint(all: &Value) -> Result<Endpoint, ApiError> {
    let (own, request) = (&all["EndpointConfiguration"], &all["RequestConfiguration"]);
    let (url, access_key) = (required(own, "Url")?, text(&own["AccessKey"]));
    let authority = url.parse().ok().and_then(|url: http::Uri| url.into_parts().authority);
    ensure(
        authority.is_some_and(|own| !own.host().is_empty() && !own.as_str().contains('@')),
        "The endpoint's Url must have a host, and no user name or password.",
    )?;
    ensure(
        !access_key.as_ref().is_some_and(|key| key.contains(char::is_control)),
        "AccessKey contains a control character.",
    )?;
    let attributes = items(&request["CommonAttributes"]).map(|pair| {
        ["AttributeName", "AttributeValue"].map(|name| text(&pair[name]).unwrap_or_default()).into()
    });
    Ok(Endpoint {
        url,
        access_key,
        gzip: request["ContentEncoding"] == "GZIP",
        attributes: attributes.collect(),
        retry_seconds: all["RetryOptions"]["DurationInSeconds"].as_u64().unwrap_or_default(),
    })
}
