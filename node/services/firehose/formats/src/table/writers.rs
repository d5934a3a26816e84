//! Writes batches of rows as Parquet, Avro or CSV.

use std::io::{self, Write};

use api_firehose::formats::{ColumnCodec, ParquetOptions, TableFormat};
use arrow_array::RecordBatch;
use arrow_avro::compression::CompressionCodec;
use arrow_avro::errors::AvroError;
use arrow_avro::writer::WriterBuilder;
use arrow_avro::writer::format::{AvroFormat, AvroOcfFormat};
use arrow_schema::Schema;
use parquet::arrow::arrow_writer::{ArrowWriter, ArrowWriterOptions};
use parquet::basic::{Compression, GzipLevel};
use parquet::file::properties::{WriterProperties, WriterVersion};

use super::column::HiveColumn;
use super::scalars;
use crate::output::OutputBuffer;

/// A row group is built in memory. It ends at this encoded size, or when it takes this much memory.
const ROW_GROUP_BYTES: usize = 8 << 20;
const ROW_GROUP_MEMORY_BYTES: usize = 32 << 20;
/// Separates Avro's blocks. A random marker would make each upload of an object differ.
const SYNC_MARKER: [u8; 16] = 0xC1F8_5B0E_97D4_3AFF_6C29_E0B7_14FE_8D53_u128.to_be_bytes();

type Error = Box<dyn std::error::Error + Send + Sync>;

pub(super) enum TableWriter {
    Parquet(Box<ArrowWriter<OutputBuffer>>),
    Avro(Box<arrow_avro::writer::Writer<OutputBuffer, FixedMarker>>),
    Csv(OutputBuffer),
}

impl TableWriter {
    pub(super) fn new(
        rows: &HiveColumn,
        format: TableFormat,
        mut output: OutputBuffer,
    ) -> Result<TableWriter, Error> {
        let schema = Schema::new(rows.fields(None)?.fields().clone());
        Ok(match format {
            TableFormat::Parquet(options) => {
                let options = parquet_options(options);
                TableWriter::Parquet(Box::new(ArrowWriter::try_new_with_options(
                    output,
                    schema.into(),
                    options,
                )?))
            }
            TableFormat::Avro(codec) => {
                rows.children.iter().try_for_each(check_avro_names)?;
                let builder = WriterBuilder::new(schema).with_compression(match codec {
                    ColumnCodec::None => None,
                    ColumnCodec::Gzip => Some(CompressionCodec::Deflate),
                    ColumnCodec::Snappy => Some(CompressionCodec::Snappy),
                });
                TableWriter::Avro(Box::new(builder.build(output)?))
            }
            TableFormat::Csv => {
                let columns = rows.children.iter();
                if let Some(HiveColumn { name, .. }) =
                    columns.clone().find(|column| !column.children.is_empty())
                {
                    return Err(
                        format!("CSV has no nested types. Make column {name} a string.").into()
                    );
                }
                csv_line(columns.map(|column| Some(column.name.clone())), &mut output)?;
                TableWriter::Csv(output)
            }
        })
    }

    pub(super) fn write(&mut self, rows: &HiveColumn) -> Result<(), Error> {
        let batch = || rows.fields(None).map(RecordBatch::from);
        match self {
            TableWriter::Parquet(writer) => {
                writer.write(&batch()?)?;
                if writer.in_progress_size() >= ROW_GROUP_BYTES
                    || writer.memory_size() >= ROW_GROUP_MEMORY_BYTES
                {
                    writer.flush()?;
                }
            }
            TableWriter::Avro(writer) => writer.write(&batch()?)?,
            TableWriter::Csv(output) => {
                for row in 0..rows.len() {
                    csv_line(
                        rows.children.iter().map(|column| scalars::text(column, row)),
                        output,
                    )?;
                }
            }
        }
        Ok(())
    }

    pub(super) fn finish(self) -> Result<(), Error> {
        match self {
            TableWriter::Parquet(writer) => drop(writer.close()?),
            TableWriter::Avro(mut writer) => writer.finish()?,
            TableWriter::Csv(_) => {}
        }
        Ok(())
    }
}

fn parquet_options(options: ParquetOptions) -> ArrowWriterOptions {
    let properties = WriterProperties::builder()
        .set_compression(match options.codec {
            ColumnCodec::None => Compression::UNCOMPRESSED,
            ColumnCodec::Gzip => Compression::GZIP(GzipLevel::default()),
            ColumnCodec::Snappy => Compression::SNAPPY,
        })
        .set_writer_version(if options.version_2 {
            WriterVersion::PARQUET_2_0
        } else {
            WriterVersion::PARQUET_1_0
        })
        .set_data_page_size_limit(options.page_bytes)
        .set_dictionary_enabled(options.dictionary);
    ArrowWriterOptions::new().with_properties(properties.build()).with_skip_arrow_metadata(true)
}

fn check_avro_names(HiveColumn { name, children, .. }: &HiveColumn) -> Result<(), String> {
    let is_word = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    if !is_word || name.starts_with(|c: char| c.is_ascii_digit()) {
        return Err(format!("The name {name} must match [A-Za-z_][A-Za-z0-9_]* for Avro."));
    }
    children.iter().try_for_each(check_avro_names)
}

/// Avro's container format with [`SYNC_MARKER`].
#[derive(Debug, Default)]
pub(super) struct FixedMarker;

impl AvroFormat for FixedMarker {
    const NEEDS_PREFIX: bool = false;

    fn start_stream<W: Write>(
        &mut self,
        output: &mut W,
        schema: &Schema,
        codec: Option<CompressionCodec>,
    ) -> Result<(), AvroError> {
        let mut header = Vec::new();
        AvroOcfFormat::default().start_stream(&mut header, schema, codec)?;
        output.write_all(&header[..header.len() - SYNC_MARKER.len()])?;
        Ok(output.write_all(&SYNC_MARKER)?)
    }

    fn sync_marker(&self) -> Option<&[u8; 16]> {
        Some(&SYNC_MARKER)
    }
}

/// Quotes as in RFC 4180. An empty string is quoted too, so that it differs from null.
fn csv_line(
    fields: impl Iterator<Item = Option<String>>,
    output: &mut OutputBuffer,
) -> io::Result<()> {
    let quote = |text: String| {
        if text.is_empty() || text.contains([',', '"', '\r', '\n']) {
            format!("\"{}\"", text.replace('"', "\"\""))
        } else {
            text
        }
    };
    let fields: Vec<_> = fields.map(|field| field.map(quote).unwrap_or_default()).collect();
    let line = fields.join(",");
    // Readers skip blank lines.
    writeln!(output, "{}", if line.is_empty() { "\"\"" } else { &line })
}
