//! `DataFormatConversionConfiguration`, and the tag that chooses Avro or CSV.

use api_glue::TableRef;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, internal_failure};
use api_wire::tags::Tags;
use serde_json::Value;

use super::members::{LARGE_BUFFER_BYTES, MIB, is_enabled, items, required, text};
use crate::errors::{ensure, invalid};
use crate::formats::{ColumnCodec, JsonReader, ObjectCompression, ParquetOptions, TableFormat};
use crate::settings::{DeliverySettings, FormatConversion};

impl DeliverySettings {
    /// The tag that chooses `parquet`, `avro` or `csv`. AWS's requests have no member for it.
    pub const FORMAT_TAG: &str = "millrace:format";

    /// Replaces Parquet by the format that [`DeliverySettings::FORMAT_TAG`] names, if `tags` have
    /// it.
    ///
    /// # Errors
    /// If the format is unknown, or records are not converted. Then nothing changes.
    pub fn apply_tags(&mut self, tags: &Tags) -> Result<(), ApiError> {
        let tag = DeliverySettings::FORMAT_TAG;
        let Some(name) = tags.get(tag) else {
            return Ok(());
        };
        let Some(FormatConversion { format, .. }) = &mut self.conversion else {
            return Err(invalid(format!("The tag {tag} needs data format conversion.")));
        };
        *format = match (name.as_str(), *format) {
            ("parquet", parquet) => parquet,
            ("avro", TableFormat::Parquet(options)) => TableFormat::Avro(options.codec),
            ("csv", _) => TableFormat::Csv,
            _ => return Err(invalid(format!("The tag {tag} must be parquet, avro or csv."))),
        };
        Ok(())
    }
}

pub(super) fn parse(part: &Value, stream_arn: &str) -> Result<Option<FormatConversion>, ApiError> {
    if !is_enabled(part) {
        return Ok(None);
    }
    let stream = Arn::parse(stream_arn).ok_or_else(internal_failure)?;
    let schema = &part["SchemaConfiguration"];
    let version = text(&schema["VersionId"]).filter(|version| version != "LATEST");
    let version = version.map(|version| version.parse()).transpose();
    Ok(Some(FormatConversion {
        table: TableRef {
            account: schema["CatalogId"].as_str().unwrap_or(stream.account).to_owned(),
            region: schema["Region"].as_str().unwrap_or(stream.region).to_owned(),
            database: required(schema, "DatabaseName")?,
            table: required(schema, "TableName")?,
            version: version.map_err(|_| invalid("VersionId must be LATEST or a number."))?,
        },
        role_arn: required(schema, "RoleARN")?,
        reader: reader(&part["InputFormatConfiguration"]["Deserializer"])?,
        format: format(&part["OutputFormatConfiguration"]["Serializer"])?,
    }))
}

/// What conversion demands of the other settings.
pub(super) fn check(settings: &DeliverySettings) -> Result<(), ApiError> {
    if settings.conversion.is_none() {
        return Ok(());
    }
    ensure(
        settings.buffering.bytes >= LARGE_BUFFER_BYTES,
        "BufferingHints.SizeInMBs must be at least 64 when data format conversion is enabled.",
    )?;
    ensure(
        settings.bucket.compression == ObjectCompression::None,
        "CompressionFormat must be UNCOMPRESSED when data format conversion is enabled.",
    )
}

fn reader(deserializer: &Value) -> Result<JsonReader, ApiError> {
    match (deserializer.get("OpenXJsonSerDe"), deserializer.get("HiveJsonSerDe")) {
        (Some(own), None) => Ok(JsonReader::OpenX {
            case_insensitive: own["CaseInsensitive"] != false,
            dots_to_underscores: own["ConvertDotsInJsonKeysToUnderscores"] == true,
            column_keys: serde_json::from_value(own["ColumnToJsonKeyMappings"].clone())
                .unwrap_or_default(),
        }),
        (None, Some(own)) => Ok(JsonReader::Hive {
            timestamp_formats: items(&own["TimestampFormats"]).filter_map(text).collect(),
        }),
        _ => Err(invalid("Deserializer must have either OpenXJsonSerDe or HiveJsonSerDe.")),
    }
}

fn format(serializer: &Value) -> Result<TableFormat, ApiError> {
    let own = &serializer["ParquetSerDe"];
    ensure(serializer["OrcSerDe"].is_null(), "OrcSerDe is not supported. Use ParquetSerDe.")?;
    ensure(own.is_object(), "Serializer must have ParquetSerDe.")?;
    Ok(TableFormat::Parquet(ParquetOptions {
        codec: match own["Compression"].as_str() {
            Some("UNCOMPRESSED") => ColumnCodec::None,
            Some("GZIP") => ColumnCodec::Gzip,
            _ => ColumnCodec::Snappy,
        },
        page_bytes: own["PageSizeBytes"].as_u64().unwrap_or(MIB) as usize,
        dictionary: own["EnableDictionaryCompression"] == true,
        version_2: own["WriterVersion"] == "V2",
    }))
}
