//! Converts JSON records to rows. Rows gather in columns, which are written in batches.

use std::io;

use api_firehose::formats::{ConversionFailure, JsonReader, ObjectEncoder, TableFormat};

use crate::output::OutputBuffer;

mod column;
mod json;
mod scalars;
mod schema;
mod times;
mod writers;

use column::HiveColumn;
use json::JsonRowReader;
use writers::TableWriter;

/// A batch is written once it has this size.
const BATCH_BYTES: usize = 1 << 20;

pub(crate) struct TableEncoder {
    rows: HiveColumn,
    batch_bytes: usize,
    reader: JsonRowReader,
    writer: TableWriter,
    output: OutputBuffer,
}

impl TableEncoder {
    pub(crate) fn new(
        columns: &[(String, String)],
        rules: &JsonReader,
        format: TableFormat,
    ) -> Result<TableEncoder, String> {
        let mut rows = schema::parse(columns)?;
        let reader = JsonRowReader::new(rules, &mut rows)?;
        let output = OutputBuffer::default();
        let writer =
            TableWriter::new(&rows, format, output.clone()).map_err(|error| error.to_string())?;
        Ok(TableEncoder { rows, batch_bytes: 0, reader, writer, output })
    }

    fn write_batch(&mut self) -> io::Result<()> {
        if self.rows.len() > 0 {
            self.writer.write(&self.rows).map_err(io::Error::other)?;
        }
        self.rows.clear();
        self.batch_bytes = 0;
        Ok(())
    }
}

impl ObjectEncoder for TableEncoder {
    fn push(&mut self, record: &[u8]) -> io::Result<Option<ConversionFailure>> {
        let before = self.rows.len();
        let failure = self.reader.read(record, &mut self.rows).err();
        if failure.is_some() {
            self.rows.truncate(before);
        }
        // A failed record counts too, because the columns have grown for it.
        self.batch_bytes += self.reader.expanded_bytes;
        if self.batch_bytes >= BATCH_BYTES {
            self.write_batch()?;
        }
        Ok(failure)
    }

    fn ready_bytes(&self) -> usize {
        self.output.len()
    }

    fn take(&mut self) -> Vec<u8> {
        self.output.take()
    }

    fn finish(mut self: Box<Self>) -> io::Result<Vec<u8>> {
        self.write_batch()?;
        self.writer.finish().map_err(io::Error::other)?;
        Ok(self.output.take())
    }
}
