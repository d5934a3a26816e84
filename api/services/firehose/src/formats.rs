//! The interface to compression, format conversion and JQ.
//!
//! `node-formats` implements it with large libraries. Only the binary links that crate.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::io;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

/// Makes encoders and compiles JQ expressions.
pub trait OutputFormats: Debug + Send + Sync {
    /// An encoder for one object.
    ///
    /// # Errors
    /// A sentence for the user, if the format cannot hold the table's columns.
    fn encoder(&self, encoding: &ObjectEncoding) -> Result<Box<dyn ObjectEncoder>, String>;

    /// Compiles a `MetadataExtractionQuery`.
    ///
    /// # Errors
    /// A sentence for the user, if the expression is malformed or unsupported.
    fn query(&self, expression: &str) -> Result<Arc<dyn PartitionQuery>, String>;
}

/// Writes one object. The same records give the same bytes, whenever `take` is called.
///
/// A call may compute for a long time, so it does not belong on a runtime thread.
pub trait ObjectEncoder: Send {
    /// Adds a record. Returns a failure if it cannot be converted: then none of it is added.
    ///
    /// # Errors
    /// If a library fails. The object must then be abandoned.
    fn push(&mut self, record: &[u8]) -> io::Result<Option<ConversionFailure>>;

    /// The number of bytes that are ready.
    fn ready_bytes(&self) -> usize;

    /// Removes and returns the bytes that are ready. There may be none.
    fn take(&mut self) -> Vec<u8>;

    /// Ends the object, and returns its remaining bytes.
    ///
    /// # Errors
    /// As for [`ObjectEncoder::push`].
    fn finish(self: Box<Self>) -> io::Result<Vec<u8>>;
}

/// A compiled JQ expression that builds an object of partition keys.
pub trait PartitionQuery: Send + Sync {
    /// The names of the keys.
    fn names(&self) -> Vec<String>;

    /// The keys of a record, by name. The result depends only on the record.
    ///
    /// # Errors
    /// The `errorMessage` of the record's error line.
    fn keys(&self, record: &[u8]) -> Result<BTreeMap<String, String>, String>;
}

/// Why a record does not fit a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConversionFailure {
    /// `DataFormatConversion.ParseError` or `DataFormatConversion.MalformedData`.
    pub code: &'static str,
    /// A sentence for the user.
    pub message: String,
}

/// Everything that determines an object's bytes, apart from its records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ObjectEncoding {
    /// The records, joined without a separator.
    Bytes(ObjectCompression),
    /// A row for each JSON object in the records.
    Table {
        /// The name and the Hive type of each column, such as `("tags", "array<string>")`.
        columns: Vec<(String, String)>,
        /// How JSON is read.
        reader: JsonReader,
        /// How rows are written.
        format: TableFormat,
    },
}

impl ObjectEncoding {
    /// The default extension of the object's key, with its dot. It may be empty.
    pub fn extension(&self) -> &'static str {
        match self {
            ObjectEncoding::Bytes(ObjectCompression::None) => "",
            ObjectEncoding::Bytes(ObjectCompression::Gzip) => ".gz",
            ObjectEncoding::Bytes(ObjectCompression::Zip) => ".zip",
            ObjectEncoding::Bytes(ObjectCompression::Snappy | ObjectCompression::HadoopSnappy) => {
                ".snappy"
            }
            ObjectEncoding::Table { format, .. } => match format {
                TableFormat::Parquet(_) => ".parquet",
                TableFormat::Avro(_) => ".avro",
                TableFormat::Csv => ".csv",
            },
        }
    }

    /// The object's `Content-Encoding`.
    pub fn content_encoding(&self) -> Option<&'static str> {
        match self {
            ObjectEncoding::Bytes(ObjectCompression::Gzip) => Some("gzip"),
            ObjectEncoding::Bytes(ObjectCompression::Zip) => Some("zip"),
            ObjectEncoding::Bytes(ObjectCompression::Snappy) => Some("snappy-java"),
            ObjectEncoding::Bytes(ObjectCompression::HadoopSnappy) => Some("hadoop-snappy"),
            ObjectEncoding::Bytes(ObjectCompression::None) | ObjectEncoding::Table { .. } => None,
        }
    }
}

/// A `CompressionFormat`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ObjectCompression {
    /// `UNCOMPRESSED`.
    #[default]
    None,
    /// `GZIP`.
    Gzip,
    /// `ZIP`: an archive with one entry.
    Zip,
    /// `Snappy`: the stream format of snappy-java.
    Snappy,
    /// `HADOOP_SNAPPY`.
    HadoopSnappy,
}

/// A `Deserializer`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum JsonReader {
    /// `OpenXJsonSerDe`.
    OpenX {
        /// Whether keys are lowercased. AWS's default is true.
        case_insensitive: bool,
        /// Whether dots in keys become underscores.
        dots_to_underscores: bool,
        /// JSON keys by column name, where the two differ.
        column_keys: BTreeMap<String, String>,
    },
    /// `HiveJsonSerDe`.
    Hive {
        /// Joda-Time patterns, or `millis`.
        timestamp_formats: Vec<String>,
    },
}

/// The format of converted objects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TableFormat {
    /// Apache Parquet.
    Parquet(ParquetOptions),
    /// An Avro container file.
    Avro(ColumnCodec),
    /// Uncompressed CSV with a header line.
    Csv,
}

/// A `ParquetSerDe`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParquetOptions {
    /// `Compression`.
    pub codec: ColumnCodec,
    /// `PageSizeBytes`.
    pub page_bytes: usize,
    /// `EnableDictionaryCompression`.
    pub dictionary: bool,
    /// Whether `WriterVersion` is `V2`.
    pub version_2: bool,
}

/// The compression inside a Parquet or Avro file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ColumnCodec {
    /// `UNCOMPRESSED`.
    None,
    /// `GZIP`. Avro calls it `deflate`.
    Gzip,
    /// `SNAPPY`.
    Snappy,
}

/// Uncompressed bytes only, for the simulation.
#[derive(Clone, Copy, Debug)]
pub struct BytesOnly;

impl OutputFormats for BytesOnly {
    fn encoder(&self, encoding: &ObjectEncoding) -> Result<Box<dyn ObjectEncoder>, String> {
        match encoding {
            ObjectEncoding::Bytes(ObjectCompression::None) => Ok(Box::new(Vec::new())),
            _ => Err("This build has no compression and no format conversion.".to_owned()),
        }
    }

    fn query(&self, _: &str) -> Result<Arc<dyn PartitionQuery>, String> {
        Err("This build has no JQ.".to_owned())
    }
}

impl ObjectEncoder for Vec<u8> {
    fn push(&mut self, record: &[u8]) -> io::Result<Option<ConversionFailure>> {
        self.extend_from_slice(record);
        Ok(None)
    }

    fn ready_bytes(&self) -> usize {
        self.len()
    }

    fn take(&mut self) -> Vec<u8> {
        std::mem::take(self)
    }

    fn finish(self: Box<Self>) -> io::Result<Vec<u8>> {
        Ok(*self)
    }
}
