//! The values of `CompressionFormat`.

use std::io::{self, Write};

use api_firehose::formats::{ConversionFailure, ObjectCompression, ObjectEncoder};
use flate2::write::GzEncoder;
use zip::write::{SimpleFileOptions, StreamWriter, ZipWriter};

use crate::output::OutputBuffer;

/// The block size of snappy-java. Hadoop's default buffer is larger.
const BLOCK_BYTES: usize = 32 << 10;
/// The magic bytes of snappy-java, its version, and the oldest compatible version.
const SNAPPY_JAVA_HEADER: &[u8] = b"\x82SNAPPY\0\0\0\0\x01\0\0\0\x01";

struct Compressor {
    codec: Codec,
    block: Vec<u8>,
    output: OutputBuffer,
}

enum Codec {
    Gzip(Box<GzEncoder<OutputBuffer>>),
    Zip(Box<ZipWriter<StreamWriter<OutputBuffer>>>),
    Snappy,
    HadoopSnappy,
}

pub(crate) fn encoder(format: ObjectCompression) -> io::Result<Box<dyn ObjectEncoder>> {
    let mut output = OutputBuffer::default();
    let codec = match format {
        ObjectCompression::None => return Ok(Box::new(Vec::new())),
        ObjectCompression::Gzip => {
            Codec::Gzip(Box::new(GzEncoder::new(output.clone(), flate2::Compression::default())))
        }
        ObjectCompression::Zip => {
            let mut zip = ZipWriter::new_stream(output.clone());
            // These options have a fixed modification time.
            zip.start_file("records", SimpleFileOptions::DEFAULT)?;
            Codec::Zip(Box::new(zip))
        }
        ObjectCompression::Snappy => {
            output.write_all(SNAPPY_JAVA_HEADER)?;
            Codec::Snappy
        }
        ObjectCompression::HadoopSnappy => Codec::HadoopSnappy,
    };
    Ok(Box::new(Compressor { codec, block: Vec::new(), output }))
}

impl Compressor {
    fn write_block(&mut self) -> io::Result<()> {
        match &mut self.codec {
            Codec::Gzip(gzip) => gzip.write_all(&self.block)?,
            Codec::Zip(zip) => zip.write_all(&self.block)?,
            snappy @ (Codec::Snappy | Codec::HadoopSnappy) => {
                if matches!(snappy, Codec::HadoopSnappy) {
                    self.output.write_all(&(self.block.len() as u32).to_be_bytes())?;
                }
                let compressed = snap::raw::Encoder::new().compress_vec(&self.block)?;
                self.output.write_all(&(compressed.len() as u32).to_be_bytes())?;
                self.output.write_all(&compressed)?;
            }
        }
        self.block.clear();
        Ok(())
    }
}

impl ObjectEncoder for Compressor {
    fn push(&mut self, mut record: &[u8]) -> io::Result<Option<ConversionFailure>> {
        while let Some((head, rest)) = record.split_at_checked(BLOCK_BYTES - self.block.len()) {
            self.block.extend_from_slice(head);
            self.write_block()?;
            record = rest;
        }
        self.block.extend_from_slice(record);
        Ok(None)
    }

    fn ready_bytes(&self) -> usize {
        self.output.len()
    }

    fn take(&mut self) -> Vec<u8> {
        self.output.take()
    }

    fn finish(mut self: Box<Self>) -> io::Result<Vec<u8>> {
        if !self.block.is_empty() {
            self.write_block()?;
        }
        match self.codec {
            Codec::Gzip(gzip) => drop(gzip.finish()?),
            Codec::Zip(zip) => drop(zip.finish()?),
            Codec::Snappy | Codec::HadoopSnappy => {}
        }
        Ok(self.output.take())
    }
}
