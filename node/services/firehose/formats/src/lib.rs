//! Compression, format conversion and JQ for Firehose. The README has the rules.
//!
//! This crate does no I/O. Its output depends only on its input.

use std::sync::Arc;

use api_firehose::formats::{ObjectEncoder, ObjectEncoding, OutputFormats, PartitionQuery};

mod compression;
mod jq;
mod output;
mod table;

/// All formats that Millrace writes.
#[derive(Clone, Copy, Debug)]
pub struct AllFormats;

impl OutputFormats for AllFormats {
    fn encoder(&self, encoding: &ObjectEncoding) -> Result<Box<dyn ObjectEncoder>, String> {
        match encoding {
            ObjectEncoding::Bytes(format) => {
                compression::encoder(*format).map_err(|error| error.to_string())
            }
            ObjectEncoding::Table { columns, reader, format } => {
                Ok(Box::new(table::TableEncoder::new(columns, reader, *format)?))
            }
        }
    }

    fn query(&self, expression: &str) -> Result<Arc<dyn PartitionQuery>, String> {
        Ok(Arc::new(jq::JqProgram::new(expression)?))
    }
}

#[cfg(test)]
mod tests;
