//! A stream's destination as its user wrote it, and the checks that turn it into
//! [`DeliverySettings`].
//!
//! AWS's model has three nearly equal structures for a destination: to create, to update and to
//! describe it. All three are one JSON document here. The generated code has checked its types.

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::errors::{ensure, invalid};
use crate::formats::ObjectCompression;
use crate::settings::{BucketDestination, BufferLimits, DeliverySettings, ErrorLog};
use members::{MIB, is_enabled, required, text};

mod conversion;
mod endpoints;
mod members;
mod processors;

/// The id of a stream's only destination.
pub const DESTINATION_ID: &str = "destinationId-000000000001";
const BACKUP: &str = "S3BackupDescription";
const PLAIN_S3: &str = "S3DestinationDescription";
const CONVERSION: &str = "DataFormatConversionConfiguration";
const PARTITIONING: &str = "DynamicPartitioningConfiguration";
const PROCESSING: &str = "ProcessingConfiguration";
const CLUSTER: &str = "ClusterEndpoint";
const VPC: &str = "VpcConfigurationDescription";

/// A destination, or an update of one. It has no `Debug`, because it may hold a secret.
#[derive(Clone, Serialize, Deserialize)]
pub struct DeliveryDestination {
    kind: Kind,
    /// The members that were given, under the names that they have in a description.
    given: Value,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
enum Kind {
    S3,
    Http,
    OpenSearch,
}

impl DeliveryDestination {
    /// The destination in the input of `CreateDeliveryStream` or `UpdateDestination`.
    ///
    /// # Errors
    /// Unless there is exactly one, for S3, an HTTP endpoint or OpenSearch.
    pub fn of_request(input: &impl Serialize) -> Result<DeliveryDestination, ApiError> {
        let input = json!(input);
        let members = input.as_object().into_iter().flatten();
        let mut all = Vec::new();
        for (member, given) in members.filter(|(_, given)| given.is_object()) {
            let kind = match member.as_str() {
                "S3DestinationConfiguration" | "S3DestinationUpdate" => Kind::S3,
                "ExtendedS3DestinationConfiguration" | "ExtendedS3DestinationUpdate" => Kind::S3,
                "HttpEndpointDestinationConfiguration" | "HttpEndpointDestinationUpdate" => {
                    Kind::Http
                }
                "AmazonopensearchserviceDestinationConfiguration"
                | "AmazonopensearchserviceDestinationUpdate" => Kind::OpenSearch,
                _ if member.contains("Destination") => {
                    return Err(invalid(format!(
                        "{member} is not supported. Use S3, an HTTP endpoint or OpenSearch Service."
                    )));
                }
                _ => continue,
            };
            all.push((kind, given));
        }
        let [(kind, given)] = all[..] else {
            return Err(invalid(
                "Exactly one destination configuration is supported for a Firehose",
            ));
        };
        let mut renamed = json!({});
        for (name, value) in given.as_object().into_iter().flatten() {
            let name = match name.as_str() {
                "S3BackupConfiguration" | "S3BackupUpdate" => BACKUP,
                "S3Configuration" | "S3Update" => PLAIN_S3,
                "VpcConfiguration" => VPC,
                name => name,
            };
            renamed[name] = value.clone();
        }
        // OpenSearch takes one hint without the other, and has no other member of these checks.
        let own = (kind != Kind::OpenSearch).then_some(&renamed);
        for part in own.into_iter().chain([&renamed[BACKUP], &renamed[PLAIN_S3]]) {
            check_part(part)?;
        }
        Ok(DeliveryDestination { kind, given: renamed })
    }

    /// This destination after an update. An update of another type replaces it.
    ///
    /// # Errors
    /// If a new URL would get the old access key, which the caller need not know.
    pub fn updated(&self, update: &DeliveryDestination) -> Result<DeliveryDestination, ApiError> {
        let [old, given] = [self, update].map(|own| &own.given["EndpointConfiguration"]);
        let moves = given.is_object() && given["Url"] != old["Url"];
        ensure(
            !moves || text(&old["AccessKey"]).is_none() || given["AccessKey"].is_string(),
            "An update of Url must also have AccessKey. An empty one removes the key.",
        )?;
        let mut new = update.clone();
        // A client that sends the description back keeps the password.
        if let Some(url) = self.given[CLUSTER].as_str()
            && update.given[CLUSTER] == endpoints::hide_password(url)
        {
            new.given[CLUSTER] = url.into();
        }
        if self.kind == update.kind {
            fill(&mut new.given, &self.given);
        }
        Ok(new)
    }

    /// The model's `DestinationDescription`. It lacks the access key and the password.
    pub fn description(&self) -> Value {
        let (mut all, mut description) =
            (self.complete(), json!({"DestinationId": DESTINATION_ID}));
        let member = match self.kind {
            Kind::S3 => {
                let mut plain = all.as_object().cloned().unwrap_or_default();
                let defaults = s3_defaults();
                plain.retain(|name, _| {
                    name.ends_with("ARN")
                        || name.ends_with("Prefix")
                        || defaults.get(name).is_some()
                });
                description[PLAIN_S3] = plain.into();
                "ExtendedS3DestinationDescription"
            }
            Kind::Http => {
                if let Some(endpoint) = all["EndpointConfiguration"].as_object_mut() {
                    endpoint.remove("AccessKey");
                }
                "HttpEndpointDestinationDescription"
            }
            Kind::OpenSearch => {
                let hidden = endpoints::hide_password(all[CLUSTER].as_str().unwrap_or_default());
                all[CLUSTER] = hidden.into();
                "AmazonopensearchserviceDestinationDescription"
            }
        };
        description[member] = all;
        description
    }

    /// The settings of `stream` with this destination.
    ///
    /// # Errors
    /// `InvalidArgumentException` if options are missing, unsupported or in conflict.
    pub fn settings(&self, stream: DeliverySettings) -> Result<DeliverySettings, ApiError> {
        let all = self.complete();
        let main = bucket(if self.kind == Kind::S3 { &all } else { &all[PLAIN_S3] })?;
        let role = all["RoleARN"].as_str().unwrap_or(&main.role_arn);
        let endpoint = match self.kind {
            Kind::S3 => None,
            Kind::Http => Some(endpoints::http(&all)?),
            Kind::OpenSearch => Some(endpoints::open_search(&all)?),
        };
        let settings = DeliverySettings {
            buffering: buffering(&all),
            processing: processors::parse(&all[PROCESSING], &all[PARTITIONING], role)?,
            log: match &endpoint {
                Some(endpoint) => log(&all, role, endpoints::origin(&endpoint.url))?,
                None => main.log.clone(),
            },
            endpoint,
            conversion: conversion::parse(&all[CONVERSION], &stream.arn)?,
            backup: match all["S3BackupMode"].as_str() {
                Some("Enabled") => {
                    ensure(all[BACKUP].is_object(), "S3BackupMode needs S3BackupConfiguration.")?;
                    Some(bucket(&all[BACKUP])?)
                }
                Some("AllData" | "AllDocuments") => Some(main.clone()),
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
        for (name, defaults) in [
            (BACKUP, s3_defaults()),
            (PLAIN_S3, s3_defaults()),
            (CONVERSION, json!({"Enabled": true})),
            (PARTITIONING, json!({"Enabled": false, "RetryOptions": {"DurationInSeconds": 300}})),
            // The model demands an id. The nodes use their own network.
            (VPC, json!({"VpcId": "vpc-00000000000000000"})),
        ] {
            if let Some(part) = all.get_mut(name) {
                fill(part, &defaults);
            }
        }
        let is_large = is_enabled(&all[CONVERSION]) || is_enabled(&all[PARTITIONING]);
        let size = if is_large { 128 } else { 5 };
        let shared = json!({
            "BufferingHints": {"SizeInMBs": size, "IntervalInSeconds": 300},
            "CloudWatchLoggingOptions": {"Enabled": false},
        });
        let (backup_mode, own) = match self.kind {
            Kind::S3 => ("Disabled", s3_defaults()),
            Kind::Http => (
                "FailedDataOnly",
                json!({
                    "RequestConfiguration": {"ContentEncoding": "NONE", "CommonAttributes": []},
                    "RetryOptions": {"DurationInSeconds": 300},
                }),
            ),
            Kind::OpenSearch => (
                "FailedDocumentsOnly",
                json!({"IndexRotationPeriod": "OneDay", "RetryOptions": {"DurationInSeconds": 300}}),
            ),
        };
        fill(&mut all, &shared);
        fill(&mut all, &own);
        fill(&mut all["S3BackupMode"], &json!(backup_mode));
        fill(&mut all[PROCESSING], &json!({"Enabled": false, "Processors": []}));
        processors::complete(&mut all[PROCESSING], self.given["RoleARN"].as_str());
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
    const NEVER_MERGED: [&str; 3] = [PROCESSING, "Deserializer", "Serializer"];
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
        part["EncryptionConfiguration"]["KMSEncryptionConfig"].is_null(),
        "KMSEncryptionConfig is not supported. Set up encryption in the object store.",
    )?;
    ensure(
        !is_enabled(&part["SecretsManagerConfiguration"]),
        "SecretsManagerConfiguration is not supported. Use AccessKey.",
    )
}

fn buffering(part: &Value) -> BufferLimits {
    let hint = |name| part["BufferingHints"][name].as_u64().unwrap_or_default();
    BufferLimits { bytes: hint("SizeInMBs") * MIB, interval_seconds: hint("IntervalInSeconds") }
}

fn bucket(part: &Value) -> Result<BucketDestination, ApiError> {
    let (arn, role_arn) = (required(part, "BucketARN")?, required(part, "RoleARN")?);
    let bucket = BucketDestination {
        name: arn.rsplit(':').next().unwrap_or_default().to_owned(),
        log: log(part, &role_arn, arn)?,
        role_arn,
        prefix: text(&part["Prefix"]).unwrap_or_default(),
        error_prefix: text(&part["ErrorOutputPrefix"]).unwrap_or_default(),
        buffering: buffering(part),
        compression: match part["CompressionFormat"].as_str() {
            Some("GZIP") => ObjectCompression::Gzip,
            Some("ZIP") => ObjectCompression::Zip,
            Some("Snappy") => ObjectCompression::Snappy,
            Some("HADOOP_SNAPPY") => ObjectCompression::HadoopSnappy,
            _ => ObjectCompression::None,
        },
        extension: text(&part["FileExtension"]),
        time_zone: text(&part["CustomTimeZone"]),
    };
    ensure(!bucket.name.starts_with('.'), "BucketARN does not name a bucket.")?;
    bucket.check().map(|()| bucket)
}

/// `role_arn` writes the events, and they name `destination`.
fn log(part: &Value, role_arn: &str, destination: String) -> Result<Option<ErrorLog>, ApiError> {
    let own = &part["CloudWatchLoggingOptions"];
    if !is_enabled(own) {
        return Ok(None);
    }
    let missing = |setting| {
        invalid(format!("CloudWatch {setting} is required if CloudWatch Logging is enabled"))
    };
    let group = text(&own["LogGroupName"]).ok_or_else(|| missing("Log Group Name"))?;
    let stream = text(&own["LogStreamName"]).ok_or_else(|| missing("Log Stream Name"))?;
    Ok(Some(ErrorLog { group, stream, role_arn: role_arn.to_owned(), destination }))
}
